#include "cli/mpi/mpi_crew.h"

#include <chrono>
#include <cstdint>
#include <cstring>
#include <exception>
#include <limits>
#include <mutex>
#include <optional>
#include <thread>

#include <mpi.h>

namespace napkin::cli {

namespace {

enum Tag { kResult = 1, kPoint = 2 };

constexpr std::uint64_t kNoPoint = std::numeric_limits<std::uint64_t>::max();

/// Gives out points in their order, one to each caller.
class Queue {
 public:
  Queue(const Crew::Points& points, const std::function<bool(std::size_t begun)>& go_on)
      : points_(points), go_on_(go_on) {}

  /// Nothing if no point is left, or if the sweep must stop.
  std::optional<std::size_t> next() {
    const std::lock_guard lock(mutex_);
    if (is_stopped_ || begun_ == points_.count || !go_on_(begun_)) {
      is_stopped_ = true;
      return std::nullopt;
    }
    return points_.at(begun_++);
  }

  void stop() {
    const std::lock_guard lock(mutex_);
    is_stopped_ = true;
  }

 private:
  const Crew::Points& points_;
  const std::function<bool(std::size_t begun)>& go_on_;
  std::mutex mutex_;
  std::size_t begun_ = 0;
  bool is_stopped_ = false;
};

/// A message of another rank: the point that it has finished, and its result.
struct Finished {
  int rank = 0;
  std::uint64_t point = kNoPoint;  ///< none before its first one
  std::string result{};
};

std::optional<Finished> receive() {
  int is_there = 0;
  MPI_Status status;
  MPI_Iprobe(MPI_ANY_SOURCE, kResult, MPI_COMM_WORLD, &is_there, &status);
  if (is_there == 0) {
    return std::nullopt;
  }
  int size = 0;
  MPI_Get_count(&status, MPI_BYTE, &size);
  std::string message(static_cast<std::size_t>(size), '\0');
  MPI_Recv(message.data(),
           size,
           MPI_BYTE,
           status.MPI_SOURCE,
           kResult,
           MPI_COMM_WORLD,
           MPI_STATUS_IGNORE);
  Finished finished{.rank = status.MPI_SOURCE};
  std::memcpy(&finished.point, message.data(), sizeof(finished.point));
  finished.result = message.substr(sizeof(finished.point));
  return finished;
}

void send_point(int rank, std::optional<std::size_t> point) {
  const std::uint64_t number = point ? std::uint64_t{*point} : kNoPoint;
  MPI_Send(&number, sizeof(number), MPI_BYTE, rank, kPoint, MPI_COMM_WORLD);
}

std::uint64_t ask_for_point(std::uint64_t finished, const std::string& result) {
  std::string message(sizeof(finished), '\0');
  std::memcpy(message.data(), &finished, sizeof(finished));
  message += result;
  MPI_Send(message.data(), static_cast<int>(message.size()), MPI_BYTE, 0, kResult, MPI_COMM_WORLD);
  std::uint64_t next = kNoPoint;
  MPI_Recv(&next, sizeof(next), MPI_BYTE, 0, kPoint, MPI_COMM_WORLD, MPI_STATUS_IGNORE);
  return next;
}

/// Broadcasts to the waiting processes whether there is work.
void announce(bool has_work) {
  int value = has_work ? 1 : 0;
  MPI_Bcast(&value, 1, MPI_INT, 0, MPI_COMM_WORLD);
}

}  // namespace

MpiCrew::MpiCrew() {
  MPI_Comm_rank(MPI_COMM_WORLD, &rank_);
  MPI_Comm_size(MPI_COMM_WORLD, &size_);
}

bool MpiCrew::wait_for_work() const {
  int value = 0;
  MPI_Bcast(&value, 1, MPI_INT, 0, MPI_COMM_WORLD);
  return value != 0;
}

void MpiCrew::dismiss() {
  if (!has_worked_) {
    announce(false);
  }
}

void MpiCrew::run(const Crew::Points& points,
                  const Run& run,
                  const std::function<void(std::size_t point, const std::string& result)>& save,
                  const std::function<bool(std::size_t begun)>& go_on) {
  has_worked_ = true;
  announce(true);
  Queue queue(points, go_on);
  std::mutex mutex;
  std::exception_ptr error;
  const auto stop_at_error = [&](const std::function<void()>& action) {
    try {
      action();
    } catch (...) {
      queue.stop();
      const std::lock_guard lock(mutex);
      error = error ? error : std::current_exception();
    }
  };
  std::jthread own([&] {
    stop_at_error([&] {
      while (const std::optional<std::size_t> point = queue.next()) {
        save(*point, run(*point));
      }
    });
  });
  for (int working = size_ - 1; working > 0;) {
    const std::optional<Finished> finished = receive();
    if (!finished) {
      std::this_thread::sleep_for(std::chrono::milliseconds(1));  // leaves the core to the points
      continue;
    }
    if (finished->point != kNoPoint) {
      stop_at_error([&] { save(finished->point, finished->result); });
    }
    const std::optional<std::size_t> next = queue.next();
    send_point(finished->rank, next);
    working -= next ? 0 : 1;
  }
  own.join();
  if (error) {
    std::rethrow_exception(error);
  }
}

void MpiCrew::help(const Run& run) {
  has_worked_ = true;
  std::uint64_t point = ask_for_point(kNoPoint, "");
  while (point != kNoPoint) {
    point = ask_for_point(point, run(point));
  }
}

}  // namespace napkin::cli
