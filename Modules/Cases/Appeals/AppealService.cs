namespace Modules.Cases;

/// <summary>An appeal against a decision of the hub, by its key, or against one that is typed in.</summary>
/// <param name="Subject">Needed for one that is typed in, as are the grounds in <paramref name="Text"/>.</param>
internal sealed record FileAppeal(
    [Optional] string? RequestId,
    [Optional] string? Decision,
    [Optional] TypedDecision? Typed,
    [Optional, Text(CaseFile.MaxName)] string? Subject,
    [Optional, Text(CaseFile.MaxText, Lines = true)] string? Text
);

/// <summary>A decision that was made outside the hub.</summary>
/// <param name="Body">
/// The node that made it: one of <see cref="AppealChoices.Bodies"/>. For participation figures, the node whose figures they are.
/// </param>
/// <param name="Day">For participation figures, any day of their month.</param>
/// <param name="Names">Who took part in it, as the filer types them.</param>
internal sealed record TypedDecision(
    DecisionKind? Kind,
    string? Body,
    DateOnly? Day,
    [Optional, Text(CaseFile.MaxText, Lines = true)] string? Names
);

/// <summary>A step of the reviewer that is taken in writing.</summary>
internal sealed record AppealOrder(string? RequestId, [Text(4_000, Lines = true)] string? Reason);

/// <summary>A decision of the hub about the reader.</summary>
/// <param name="Case">The appeal against it, if there is one.</param>
/// <param name="Readership">Who would review it; absent where there is an appeal, or nobody in the hub could.</param>
internal sealed record AppealableDecision(Decision Decision, string BodyName, string? Case, CaseReadership? Readership);

[method: ExplicitConstructor]
internal sealed record DecidingBody(string Id, string Name);

/// <summary>What a member can appeal against: decisions of the hub, newest first, and whatever a body that they belong or belonged to has decided.</summary>
internal sealed record AppealChoices(AppealableDecision[] Decisions, IReadOnlyList<DecidingBody> Bodies);

/// <summary>What an appeal adds to its case.</summary>
internal sealed record AppealView(
    Decision Decision,
    string BodyName,
    DecisionState State,
    bool MayExtend,
    bool MaySuspend
);

/// <summary>Files appeals, and takes the steps that only they have.</summary>
internal sealed class AppealService(
    CommandRunner commands,
    HubDatabase database,
    CaseService cases,
    CaseLimits limits,
    AppealKind appeals,
    IEnumerable<IAppealable> features,
    IOrganisationStore organisation,
    NodeArchive archive,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IFlowDeciders
{
    private static readonly Limit ForSanctions = Limit.Months(3);
    private static readonly Limit Extension = Limit.CalendarDays(30);
    private static readonly DateOnly FirstDay = new(1921, 7, 1);

    public async Task<AppealChoices> Choices(Actor actor, CancellationToken cancellation = default)
    {
        var (filed, listed) = (await Filed(actor), new List<AppealableDecision>());
        foreach (var decision in (await Against(actor)).OrderByDescending(static it => it.At))
        {
            var (id, plan) = (
                filed.GetValueOrDefault(decision.Key),
                await Plan(actor, decision, new FileAppeal(null, null, null, null, null), clock.Now())
            );
            listed.Add(
                new AppealableDecision(
                    decision,
                    plan.Body.Name,
                    id,
                    id is null ? await cases.Preview(actor, plan.Case, cancellation) : null
                )
            );
        }

        return new AppealChoices([.. listed], await Bodies(actor));
    }

    Flow IFlowDeciders.Flow => Flow.Appeal;

    // Those who lead the deciding body never review it, also where it is the root.
    async Task<WaitsFor?> IFlowDeciders.WaitsFor(Actor asker, NodeRow node)
    {
        var decision = new TypedDecision(DecisionKind.Other, node.Id, calendar.DateOf(clock.Now()), Names: null);
        var (refusal, _) = await Preview(
            asker,
            new FileAppeal(RequestId: null, Decision: null, decision, Subject: null, Text: null)
        );
        return refusal == CaseRefusals.NoDesk ? WaitsFor.Nobody(Flow.Appeal) : null;
    }

    /// <summary>Who would read the appeal as it is written now.</summary>
    public async Task<(Refusal?, CaseReadership?)> Preview(
        Actor actor,
        FileAppeal request,
        CancellationToken cancellation = default
    ) =>
        await Find(actor, request, clock.Now()) is not { } decision ? (Unknown(request), null)
        : await cases.Preview(actor, (await Plan(actor, decision, request, clock.Now())).Case, cancellation)
            is { } readership
            ? (null, readership)
        : (CaseRefusals.NoDesk, null);

    /// <summary>Answers the id of the case. A second appeal against the same decision is the first one.</summary>
    public Task<CommandOutcome> File(Actor actor, FileAppeal request) =>
        commands.RunFor(actor.Member, request.RequestId, $"appeal {request.Decision}", async now =>
        {
            if (request.Decision is { } key && (await Filed(actor)).TryGetValue(key, out var known))
            {
                return new Changes().Answer(known);
            }

            if (await Find(actor, request, now) is not { } it)
            {
                return Unknown(request);
            }

            var plan = await Plan(actor, it, request, now);
            return request.Decision is null && Texts.Required(() => request.Text) is null
                ? CaseRefusals.Text
                : await cases.File(CaseCaller.From(actor), plan.Case, now, file => new Changes().Must(
                        $"""
                        insert into case_appeal (file, member, decision_key, kind, decision_id, node, at, what, reason,
                            decider, body_name, explainer, state)
                        values ({file.Id}, {actor.Member}, {request.Decision}, {it.Kind}, {it.Id}, {it.Node}, {it.At},
                            {it.What}, {it.Reason}, {it.Decider}, {plan.Body.Name}, {plan.Explainer},
                            {DecisionState.Holds})
                        """
                    ));
        });

    public async Task<AppealView?> Read(Actor actor, string id, CancellationToken cancellation = default) =>
        (await cases.Open(CaseCaller.From(actor), id, cancellation), await appeals.Find(id, cancellation))
            is ({ } file, { } appeal)
            ? new AppealView(
                appeal.Decision,
                appeal.BodyName,
                // An earlier release let any decision be called suspended, although it held.
                appeal.State == DecisionState.Suspended
                && !appeals.CanSuspend(appeal, file.Now)
                    ? DecisionState.Holds
                    : appeal.State,
                ValidateExtend(file, appeal) is null,
                ValidateSuspend(file, appeal) is null
            )
            : null;

    public Task<Refusal?> Extend(Actor actor, string id, AppealOrder request) =>
        Order(actor, id, request, "extend", ValidateExtend, (file, reason) =>
        {
            file.Extend(Extension, reason);
            return Task.FromResult(new Changes());
        });

    /// <summary>The decision does not hold until the appeal is decided or withdrawn.</summary>
    public Task<Refusal?> Suspend(Actor actor, string id, AppealOrder request) =>
        Order(actor, id, request, "suspend", ValidateSuspend, (file, reason) =>
        {
            file.Note("suspend", Readers.All, reason);
            return appeals.Move(file, DecisionState.Suspended);
        });

    private Task<Refusal?> Order(
        Actor actor,
        string id,
        AppealOrder request,
        string what,
        Func<CaseFile, AppealRow, Refusal?> ask,
        Func<CaseFile, string, Task<Changes>> take
    ) => cases.Act(CaseCaller.From(actor), id, request.RequestId, what, async file => await appeals.Find(id)
                is not { } appeal
                ? CommonRefusals.NotFound
            : (ask(file, appeal) ?? file.Handle()) is { } refusal ? refusal
            : Texts.Required(() => request.Reason) is { } reason ? await take(file, reason)
            : CaseRefusals.Text);

    private static Refusal? ValidateExtend(CaseFile file, AppealRow appeal) =>
        ValidateReview(file)
        ?? (
            appeal.Kind == DecisionKind.Sanction
            || file.IsLate
            || file.Entries.Any(static it => it.Step == CaseStep.Extend)
                ? AppealRefusals.Extend
                : null
        );

    private Refusal? ValidateSuspend(CaseFile file, AppealRow appeal) =>
        ValidateReview(file)
        ?? (appeals.CanSuspend(appeal, file.Now) ? null : AppealRefusals.Suspend)
        ?? (appeal.State == DecisionState.Holds ? null : CaseRefusals.MovedOn);

    private static Refusal? ValidateReview(CaseFile file) =>
        file.AuthorizeHandle() ?? (file.Row.State == CaseState.Accepted ? null : CaseRefusals.MovedOn);

    private static Refusal Unknown(FileAppeal request) =>
        request.Decision is not null ? CommonRefusals.NotFound
        : request.Typed?.Kind == DecisionKind.Participation ? AppealRefusals.Figures
        : AppealRefusals.Decision;

    private async Task<Decision?> Find(Actor actor, FileAppeal request, DateTimeOffset now) =>
        request.Decision is { } key ? (await Against(actor)).FirstOrDefault(it => it.Key == key)
        : request.Typed is { Kind: DecisionKind.Participation } figures ? FindFigures(actor, figures, now)
        : request.Typed
            is { Kind: DecisionKind.Sanction or DecisionKind.Appraisal or DecisionKind.Other, Day: { } day } typed
        && day >= FirstDay
        && day <= calendar.DateOf(now)
        && (await Bodies(actor)).Any(it => it.Id == typed.Body)
            ? new Decision(typed.Kind.Value, "", typed.Body!, calendar.At(day, TimeOnly.MinValue), "", "", null)
        : null;

    /// <summary>Only who holds a post in an organisation disputes its figures, and only where Hub has a level above it.</summary>
    private Decision? FindFigures(Actor actor, TypedDecision typed, DateTimeOffset now) =>
        typed is { Body: { } node, Day: { } day }
        && day >= FirstDay
        && day <= calendar.DateOf(now)
        && actor.Offices.Any(it =>
            it.Node == node && !OutsideTree.IsOutside(it.Path) && NodePaths.Upwards(it.Path).Skip(1).Any()
        )
            ? new Decision(
                DecisionKind.Participation,
                Id: "",
                node,
                calendar.At(day, TimeOnly.MinValue),
                Period.From(Cycle.Month, day).Id,
                Reason: "",
                Decider: null
            )
            : null;

    /// <summary>The body that decided, who explains for it, and the case for the committee above it.</summary>
    private async Task<(NodeRow Body, string? Explainer, NewCase Case)> Plan(
        Actor actor,
        Decision decision,
        FileAppeal request,
        DateTimeOffset now
    )
    {
        var isAboutFigures = decision.Kind == DecisionKind.Participation;

        // A group has no committee: what its leader decides is its branch's decision. Its figures are its own.
        var made = (await archive.Answering(decision.Node))!;
        var line = NodePaths
            .Upwards(made.Path)
            .Skip(made is { Kind: NodeKind.Group, Parent: not null } && !isAboutFigures ? 1 : 0)
            .ToArray();
        var posts = await database.Query<(string Member, string Node, Role Role, bool IsHeld)>(
            $"""
            select member, node, role,
                case when ended_at is null and not {LeaverRows.IsPaused($"office.member")} then 1 else 0 end
            from office
            where node in {line} and (ended_at is null or (since <= {decision.At} and ended_at >= {decision.At}))
                order by since, member
            """
        );
        var body = (
            await organisation.Node(
                Array.Find(line, node => posts.Any(it => it.Node == node && it.Member == decision.Decider)) ?? line[0],
                default
            )
        )!;
        var committee = posts
            .Where(it => it.Node == body.Id && it.Member != actor.Member && Rights.CommitteeRoles.Contains(it.Role))
            .OrderBy(static it => it.Role)
            .ToList();
        var explainer =
            isAboutFigures ? null
            : string.IsNullOrEmpty(decision.Decider) || decision.Decider == actor.Member
                ? committee.Find(static it => it.IsHeld).Member
            : decision.Decider;

        // Who sits on the body and also above it does not review their own body. At the root there is nobody but its own officers.
        var barred = (body.Parent is null ? [] : committee.Select(static it => it.Member))
            .Append(explainer)
            .OfType<string>()
            .Union(decision.TookPart.Intersect(posts.Select(static it => it.Member)))
            .Where(it => it != actor.Member);
        var limit = decision.Kind == DecisionKind.Sanction ? ForSanctions : await limits.Get(CaseLimit.Appeal, now);
        var subject = request.Subject ?? (decision.Id.Length > 0 ? $"对{body.Name}的决定不服" : "");
        return (
            body,
            explainer,
            new NewCase(
                CaseKind.Appeal,
                body.Parent ?? body.Id,
                limit,
                subject,
                request.Text ?? "",
                [CaseParty.From(actor), .. barred.Select(CaseParty.Barred)]
            )
            {
                Names = request.Typed?.Names ?? "",
            }
        );
    }

    private async Task<IEnumerable<Decision>> Against(Actor actor) =>
        (await Task.WhenAll(features.Select(it => it.Against(actor.Member)))).SelectMany(static it => it);

    /// <summary>The member's appeals by the keys of their decisions.</summary>
    private async Task<Dictionary<string, string>> Filed(Actor actor) =>
        (
            await database.Query<(string, string)>(
                $"select decision_key, file from case_appeal where member = {actor.Member} and decision_key is not null"
            )
        ).ToDictionary();

    /// <summary>
    /// The member's branches of today and of the past, and everything above them. Today's come first, from the branch
    /// upwards.
    /// </summary>
    private async Task<IReadOnlyList<DecidingBody>> Bodies(Actor actor)
    {
        var paths = await database.Query<string>(
            $"""
            select n.path from membership s join node n on n.id = s.node where s.member = {actor.Member}
                and s.kind in ({MembershipKind.Home}, {MembershipKind.Card}) order by s.since desc
            """
        );
        string[] ids =
        [
            .. paths
                .Prepend(actor.Path)
                .Where(static path => path.StartsWith("/b-", StringComparison.Ordinal))
                .SelectMany(NodePaths.Upwards)
                .Distinct(),
        ];
        return
        [
            .. (
                await database.Query<DecidingBody>(
                    $"select id, name from node where id in {ids} and kind <> {NodeKind.Group}"
                )
            ).OrderBy(it => Array.IndexOf(ids, it.Id)),
        ];
    }
}
