-- One row: who is making the daily backup, and why the last try failed.
create table daily_backup (
    id bigint not null primary key,
    -- The hub began with daily backups. One that is older makes none until it is told to.
    by_default bigint not null,
    -- The file that some process is writing.
    writing ctext,
    -- Nobody else tries before this. The writer keeps moving it on, and a failure leaves a pause.
    taken_until bigint not null default 0,
    failed_at bigint,
    failure_zh ctext,
    failure_en ctext
);
insert into daily_backup (id, by_default) values (1, case when @UpgradeFrom = 0 then 1 else 0 end);

-- The files that daily backups have begun. Rotation deletes no others.
create table daily_backup_file (
    file ctext not null primary key,
    folder ctext not null,
    begun_at bigint not null,
    -- Its row in backup; null until the file has been read back.
    at bigint
);
