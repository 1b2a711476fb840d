namespace Modules.Registry;

/// <summary>What a 党委 outside Hub has decided about a branch's resolution.</summary>
/// <param name="Reference">Of its letter (批复).</param>
/// <param name="Reason">Why it came more than three months after the branch's meeting.</param>
internal sealed record RecordApproval(
    string? RequestId,
    bool? Approved,
    DateOnly? Day,
    [Text(OutsideDecision.MaxReferenceLength)] string? Reference,
    [Optional, Text(200)] string? Reason
);

internal sealed record StateAuthority(string? RequestId, bool? Approves);

/// <param name="Approves">Null until the committee's officers have said.</param>
internal sealed record AuthorityView(bool? Approves);

/// <summary>
/// Not every 党委 may approve admissions. Each says whether it may, and where none in Hub does, the root's officers record the
/// decision of the one that does.
/// </summary>
internal sealed class OutsideApprovals(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    DevelopmentService development,
    Admissions admissions,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IWithdrawable
{
    /// <summary>Null unless it is a 党委 whose own files the reader keeps.</summary>
    public async Task<AuthorityView?> Authority(Actor actor, string node) =>
        OfficerScope.NodesOf(actor).Contains(node)
        && await organisation.Node(node, default) is { Kind: NodeKind.Committee }
            ? new AuthorityView(
                await database.First<bool?>($"select approves from admission_authority where node = {node}")
            )
            : null;

    public Task<Refusal?> State(Actor actor, string node, StateAuthority request) =>
        commands.Run(actor.Member, request.RequestId, $"authority {node}", async _ => await Authority(actor, node)
                is null
                ? CommonRefusals.NotFound
            : request.Approves is not { } approves ? CommonRefusals.Invalid
            : new Changes()
                .Must(
                    $"""
                    insert into admission_authority (node, approves) values ({node}, {approves})
                    on conflict (node) do update set approves = excluded.approves
                    """
                )
                .Audit(DevelopmentActions.Authority, node, $"{approves}")
                .NotifyPage(node, NoticeKinds.Development, node)
                .NotifyWorklist(node));

    public Task<Refusal?> Record(Actor actor, string member, RecordApproval request) =>
        commands.Run(actor.Member, request.RequestId, $"approval {member}", async now =>
        {
            if (
                await organisation.Actor(member, default) is not { } person
                || Rights.AuthorizePersonnel(actor, person.Path) is not null
            )
            {
                return CommonRefusals.NotFound;
            }

            var today = calendar.DateOf(now);
            if (await admissions.Approver(person.Path, today) is not null)
            {
                return DevelopmentRefusals.AdmissionInHub;
            }

            if (!Rights.KeepsRoot(actor) || Approval.Bars(actor, member))
            {
                return DevelopmentRefusals.AdmissionApprover;
            }

            if (
                request is not { Approved: { } isApproved, Day: { } day }
                || Texts.Required(() => request.Reference) is not { } reference
            )
            {
                return FlowRefusals.OutsideDecision;
            }

            // The letter may arrive after the last day, so the resolution is read as it stood on the day of the decision.
            if (await admissions.GetAll(member, DateOnly.MinValue) is not [.., { State: AdmissionState.Waiting } found])
            {
                return DevelopmentRefusals.AdmissionNothing;
            }

            if (day < found.Day || day > found.LastDay || day > today)
            {
                return DevelopmentRefusals.AdmissionDay;
            }

            if (Texts.Read(() => request.Reason, required: day > found.Due) is not { } reason)
            {
                return DevelopmentRefusals.AdmissionLate;
            }

            var step = TakeStep.Voted(found.Step, found.Day, found.Months);
            return new Changes()
                .Must(
                    $"""
                    update admission set state = {(isApproved ? AdmissionState.Approved : AdmissionState.Rejected)},
                        decided_at = {now}, decided_on = {day}, reference = {reference},
                        late_reason = {(day > found.Due ? reason : null)}
                    where id = {found.Id} and state = 'Waiting'
                    """
                )
                .Then(OutsideDecision.Record(Flow.Admission, day, reference, actor.Member, now))
                .Audit(DevelopmentActions.Approval, member, $"{found.Step} {isApproved}")
                .May(new Notification(member, Urgency.Soon, now).Line)
                .Then(await admissions.NotifyBranch(person, Flow.Admission, isApproved, actor.Member, now))
                .Then(
                    isApproved
                        ? await development.Apply(person, step, actor.Member, now)
                        : DevelopmentService.Notify(person)
                );
        });

    /// <summary>A refusal that was recorded by mistake. An approval is withdrawn with its step, by <see cref="StepWithdrawals"/>.</summary>
    public async Task<IEnumerable<Withdrawal>> Withdrawals(Actor officer, Actor member)
    {
        if (
            !Rights.KeepsRoot(officer)
            || await admissions.GetAll(member.Member, calendar.DateOf(clock.Now()))
                is not [.., { State: AdmissionState.Rejected, Reference: not null } refused]
        )
        {
            return [];
        }

        var changes = DevelopmentService
            .Notify(member)
            .May(MarkWithdrawn($"id = {refused.Id}"))
            .Must(Reopen($"id = {refused.Id}", fileVersion: null));
        return
        [
            new Withdrawal(RemedyKind.Step, refused.Id, refused.DecidedAt!.Value, "NotApproved", _ =>
                Task.FromResult(changes)
            ),
        ];
    }

    /// <summary>Goes before <see cref="Reopen"/>, which clears the reference.</summary>
    internal static Sql MarkWithdrawn(Sql which)
    {
        Sql records = $"select decided_at, reference from admission where {which}";
        return OutsideDecision.Withdraw(Flow.Admission, records);
    }

    /// <summary>The resolution waits for its decision again.</summary>
    internal static Sql Reopen(Sql which, long? fileVersion) =>
        $"""
            update admission set state = 'Waiting', file_version = coalesce({fileVersion}, file_version), decided_at = null,
                decided_on = null, reference = null, late_reason = null
            where {which} and reference is not null
            """;
}
