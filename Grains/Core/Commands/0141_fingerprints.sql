-- A hash of what the command said, keyed with its id. A row that has one holds only a hash of that id.
alter table command add column fingerprint ctext;
