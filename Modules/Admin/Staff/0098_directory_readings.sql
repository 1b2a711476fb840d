-- How the file of a run was read, as JSON: its sheets, headings and counts, and none of its cells.
alter table directory_run add column reading text;
