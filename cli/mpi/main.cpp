// napkin-mpi: napkin whose sweeps, swarms and plans for failures run on all ranks of an MPI
// program, on one or several machines.
#include <cstdio>

#include <mpi.h>

#include "cli/mpi/mpi_crew.h"
#include "cli/process/exit_status.h"
#include "cli/run_program.h"

namespace {

/// The first process runs the command. The others help if it has work for them.
int run(napkin::cli::MpiCrew& crew, int argc, char** argv) {
  if (crew.is_first()) {
    const int status = napkin::cli::run_program(argc, argv);
    crew.dismiss();
    return status;
  }
  if (!crew.wait_for_work()) {
    return napkin::cli::kMet;
  }
  const int status = napkin::cli::run_program(argc, argv);
  if (!crew.has_worked()) {
    MPI_Abort(MPI_COMM_WORLD, status);  // the first process would wait for it
  }
  return status;
}

}  // namespace

int main(int argc, char** argv) {
  int level = 0;
  MPI_Init_thread(&argc, &argv, MPI_THREAD_FUNNELED, &level);
  if (level < MPI_THREAD_FUNNELED) {
    std::fputs("napkin: this MPI library allows no threads; use napkin sweep --shard.\n", stderr);
    MPI_Finalize();
    return napkin::cli::kBadInput;
  }
  napkin::cli::MpiCrew crew;
  if (crew.size() > 1) {
    napkin::cli::Crew::set(crew);
  }
  const int status = crew.size() > 1 ? run(crew, argc, argv) : napkin::cli::run_program(argc, argv);
  MPI_Finalize();
  return status;
}
