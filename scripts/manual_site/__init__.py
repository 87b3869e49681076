"""Builds the manual as a site with MkDocs. See scripts/site."""
