-- A hash of what the command said, keyed with its id. It is erased after a week.
alter table command add column fingerprint ctext;
create index command_fingerprinted on command (at) where fingerprint is not null;
