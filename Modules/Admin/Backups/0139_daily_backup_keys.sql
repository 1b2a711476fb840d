-- Names the key that sealed the file, and tells nothing about it.
alter table daily_backup_file add column sealed_by ctext;
