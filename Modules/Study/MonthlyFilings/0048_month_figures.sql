alter table month_line add column lessons bigint default 0;
alter table month_line add column suggestions bigint default 0;

-- A file is written again for each attempt to send it. One that was hashed without these two figures has to stay without them.
alter table month_file add column format bigint not null default 1;

-- The item of a cleared row, kept only while it could be counted a second time for the same day. It is never shown.
alter table reading add column cleared_item ctext;
create index reading_cleared on reading (day) where cleared_item is not null;
