-- What was counted of each Party member in a month. Frozen: rows are added and never changed.
-- `month` is the filing that holds the row, `about` the month that was counted. Where they differ, the row says what a fact
-- that came later adds to what was filed before. A figure that is null was in dispute.
create table month_line (
    month ctext not null,
    member ctext not null,
    about ctext not null,
    -- From which day to which the member took part where.
    since ctext not null,
    until ctext not null,
    node ctext not null,
    -- Who gets the line: the centre, and a county's committee.
    centre ctext not null,
    office ctext not null,
    days bigint,
    columns bigint,
    items bigint,
    reflections bigint,
    articles bigint,
    spoke bigint,
    expected bigint,
    attended bigint,
    primary key (month, member, about, since)
);
create index month_line_office on month_line (month, office, member, about, since);
create index month_line_about on month_line (about, member);

-- Months that are over. The first is the one before the hub began to count; nothing was filed of it.
create table month_close (
    month ctext not null primary key,
    at bigint not null
);

-- The file that each addressee got, by what it hashes to, and the one before it in the chain.
create table month_file (
    month ctext not null,
    addressee ctext not null,
    -- Whether it has a line for each person, or sums only.
    people bigint not null,
    sha256 ctext not null,
    previous ctext not null,
    primary key (month, addressee)
);
create index month_file_addressee on month_file (addressee, month);

-- A filing tells of a transfer or of a month.
alter table filing rename column transfer to matter;

-- What counts in a month: the column of an item, also where its title was cleared, and whether it was open long enough.
alter table reading add column col ctext;
alter table reading add column counted bigint not null default 0;
update reading set col = (select i.col from study_item i where i.id = reading.item and i.col <> 'News');
update reading set counted = 1 where col is not null and read_ms + heard_ms >= 5000;
create index reading_month on reading (member, day, col, counted) where col is not null;

-- A member disputes a figure of a month as they ask for other data to be put right: what it is about, how far up it has
-- gone, and who cannot decide it because they entered it or decided it before.
alter table correction add column about ctext not null default '';
alter table correction add column level bigint not null default 0;
alter table correction add column barred ctext not null default '';
drop index correction_open;
create unique index correction_open on correction (member, field, about) where state = 'Open';
