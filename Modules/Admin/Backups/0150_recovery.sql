-- A random name for this hub, which a restore keeps. Hubs that share a folder or bucket keep their media apart by it.
alter table daily_backup add column hub ctext;
-- The id of the key of which an operator has shown a copy.
alter table daily_backup add column saved_key ctext;
-- Scripts may be copying this hub's daily files one by one, so each keeps holding all media until a setting says otherwise.
alter table daily_backup add column self_contained bigint not null default 0;
update daily_backup set self_contained = 1 where exists (select 1 from daily_backup_file where at is not null);

alter table daily_backup_file add column media_missing bigint;

-- The newest backup that was read back from each kind of place: Folder or Offsite.
create table backup_copy (
    kind ctext not null primary key,
    place ctext not null,
    at bigint not null,
    -- Compared with the database's disk: Same, Other or Unknown.
    disk ctext not null,
    sealed_by ctext not null
);

-- Media whose bytes are gone, or no longer match their hash.
create table media_damage (
    sha256 ctext not null primary key,
    found_at bigint not null,
    -- An operator has accepted the loss.
    given_up_at bigint
);
