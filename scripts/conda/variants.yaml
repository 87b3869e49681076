# The oldest C library that the package needs.
c_stdlib: [sysroot]
c_stdlib_version: ["2.28"]
