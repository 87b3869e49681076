#include "sim/table/load_tool_columns.h"

#include "sim/base/units.h"

namespace napkin {

LoadToolColumns::LoadToolColumns(const HeadedTable& table)
    : metric_(table.find("metricname")),
      message_(table.find("responsemessage")),
      latency_(table.find(metric_ ? "metricvalue" : "elapsed")),
      success_(table.find(metric_ ? "expectedresponse" : "success")),
      are_present_(metric_ || (latency_ && table.find("timestamp"))),
      has_bytes_of_replies_(table.find("responsecode").has_value()) {}

bool LoadToolColumns::is_transaction(const TableRow& row) const {
  return message_ && row.at(*message_).starts_with("Number of samples in transaction");
}

bool LoadToolColumns::is_request(const TableRow& row) const {
  return !is_transaction(row) && (!metric_ || row.at(*metric_) == "http_reqs");
}

bool LoadToolColumns::has_latency(const TableRow& row) const {
  return !is_transaction(row) && (!metric_ || row.at(*metric_) == "http_req_duration");
}

bool LoadToolColumns::has_failed(const TableRow& row) const {
  return success_ && lower_case(row.at(*success_)) == "false";
}

}  // namespace napkin
