-- Of an identity check: the code replaced the way into an account that its owner had used.
alter table dues_request add column is_reset bigint not null default 0;
-- The officer who gave the code out. `barred` is somebody else where that officer's own account was locked.
alter table dues_request add column issued_by ctext;
-- Who has confirmed the owner for meetings and ballots, and when.
alter table dues_request add column witness ctext;
alter table dues_request add column witnessed_at bigint;
create index dues_request_reset on dues_request (state) where is_reset = 1;

-- An account counts as used if it had a visit before the code, or if its first code had ended by then.
update dues_request set is_reset = 1
where kind = 'Identity' and state in ('Pending', 'Refused') and (
    exists (select 1 from participation p where p.member = dues_request.member and p.kind = 'login' and p.at < dues_request.at)
    or exists (select 1 from credential c join member m on m.id = c.member
        where c.member = dues_request.member and c.code_until is not null and m.created_at < dues_request.at - 2592000000));
