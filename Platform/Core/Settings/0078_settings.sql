-- What operators have set in the console. Rows are only added, and the last of a name holds. Two saves at once ask for the
-- same position, so one of them is decided again. A row without value and secret goes back to the default.
create table setting_change (
    position bigint not null primary key,
    -- The position of the first row that was saved together with this one.
    save bigint not null,
    name ctext not null,
    value ctext,
    secret ctext,
    at bigint not null,
    actor ctext not null
);
