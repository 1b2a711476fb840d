-- Hours have no table: they are calculated from attendance, check-ins and passed quizzes whenever they are read.

create table training_policy (
    version bigint not null primary key,
    officer_hours bigint not null,
    certificate_years bigint not null,
    reason ctext not null,
    source ctext not null,
    since ctext not null
);

-- A row applies from its year until the member's next row. Without a ground, it ends the exemption.
create table training_exemption (
    member ctext not null references member (id),
    year bigint not null,
    ground ctext,
    at bigint not null,
    primary key (member, year)
);

create table training_base (
    id ctext not null primary key,
    node ctext not null references node (id),
    name ctext not null,
    address ctext not null,
    about ctext not null,
    -- One name per line.
    hosts ctext not null
);
create index training_base_node on training_base (node);

create table training_visit (
    id ctext not null primary key,
    base ctext not null references training_base (id),
    starts_at bigint not null,
    host ctext not null,
    places bigint not null,
    cancelled_at bigint
);
create index training_visit_base on training_visit (base, starts_at);

create table training_booking (
    visit ctext not null references training_visit (id),
    member ctext not null references member (id),
    people bigint not null,
    at bigint not null,
    primary key (visit, member)
);
create index training_booking_member on training_booking (member);

-- A class in a hall, or an online course, which has no places and no half-days.
create table training_class (
    id ctext not null primary key,
    node ctext not null references node (id),
    online bigint not null,
    state ctext not null,
    version bigint not null,
    -- The hall's codes are derived from it.
    secret ctext not null,
    created_at bigint not null,
    title ctext not null default '',
    curriculum ctext not null default '',
    teachers ctext not null default '',
    funding ctext not null default '',
    delivery ctext not null default '',
    certification ctext not null default '',
    base ctext references training_base (id),
    places bigint not null default 0,
    open_to_heads bigint not null default 0,
    course_minutes bigint not null default 0,
    exam_minutes bigint not null default 0,
    questions ctext not null default '',
    starts_at bigint,
    ends_at bigint,
    cancel_reason ctext
);
create index training_class_node on training_class (node, state);

-- Officers who wrote the questions or asked for the key. They cannot sit the exam.
create table training_examiner (
    class ctext not null references training_class (id),
    member ctext not null references member (id),
    primary key (class, member)
);

create table training_half_day (
    class ctext not null references training_class (id),
    nth bigint not null,
    starts_at bigint not null,
    ends_at bigint not null,
    primary key (class, nth)
);

create table training_enrolment (
    class ctext not null references training_class (id),
    member ctext not null references member (id),
    -- The order of the waiting list.
    nth bigint not null,
    placed bigint not null,
    at bigint not null,
    primary key (class, member)
);
create index training_enrolment_member on training_enrolment (member);

create table training_check_in (
    class ctext not null,
    member ctext not null,
    nth bigint not null,
    at bigint not null,
    -- The officer who checked the person in by name; null for the hall's code.
    entered_by ctext,
    primary key (class, member, nth)
);
create index training_check_in_member on training_check_in (member);

-- Separate from the enrolment, so that leaving and enrolling again gives no further guesses.
create table training_code_try (
    member ctext not null,
    class ctext not null,
    nth bigint not null,
    tries bigint not null,
    primary key (member, class, nth)
);

create table training_attempt (
    class ctext not null references training_class (id),
    member ctext not null references member (id),
    nth bigint not null,
    started_at bigint not null,
    -- The deadline, or the time it was handed in if that was earlier.
    ends_at bigint not null,
    -- One character per question: the chosen option, or a dash.
    answers ctext not null,
    score bigint,
    primary key (class, member, nth)
);
create index training_attempt_member on training_attempt (member);
create index training_attempt_due on training_attempt (ends_at) where score is null;

create table training_certificate (
    id ctext not null primary key,
    class ctext not null references training_class (id),
    member ctext not null references member (id),
    issued_at bigint not null,
    expires_at bigint not null,
    remind_at bigint,
    revoked_at bigint,
    revoke_reason ctext,
    unique (class, member)
);
create index training_certificate_member on training_certificate (member);
create index training_certificate_due on training_certificate (remind_at) where remind_at is not null;

create table training_notice (
    member ctext not null,
    -- A class or a base.
    subject ctext not null,
    kind ctext not null,
    at bigint not null,
    primary key (member, subject, kind)
);
