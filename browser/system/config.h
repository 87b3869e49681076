// libmd requires this file. The defaults are correct.
