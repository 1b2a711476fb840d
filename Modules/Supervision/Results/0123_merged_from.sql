-- The organisation that a merge took it from first. It stays in that one's history too.
alter table result add column merged_from ctext;
create index result_merged_from on result (merged_from) where merged_from is not null;
alter table bulletin add column merged_from ctext;
create index bulletin_merged_from on bulletin (merged_from) where merged_from is not null;
