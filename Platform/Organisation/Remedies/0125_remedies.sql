-- What an officer took back or put right, and why. member is null where it concerns nobody in particular.
-- was holds what stood before, in words of the program, and was_reason the reason that was given for that.
create table remedy (
    id ctext not null primary key,
    kind ctext not null,
    subject ctext not null,
    member ctext,
    was ctext not null,
    was_reason ctext not null,
    reason ctext not null,
    made_by ctext not null,
    made_name ctext not null,
    at bigint not null
);
create index remedy_member on remedy (member, at);
create index remedy_subject on remedy (subject, at);

create index dues_request_granted on dues_request (desk) where state = 'Granted';
