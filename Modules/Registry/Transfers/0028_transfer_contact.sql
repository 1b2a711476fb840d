-- How a member can be reached while a transfer runs: one row for each question that was answered.
create table transfer_contact (
    transfer ctext not null,
    field ctext not null,
    text ctext not null,
    primary key (transfer, field)
);
