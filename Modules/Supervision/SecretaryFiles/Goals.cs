namespace Modules.Supervision;

/// <summary>The names are stored; never rename one.</summary>
internal enum GoalMark
{
    Reached,
    Partly,
    Missed,
}

/// <summary>A goal that is not agreed yet can be withdrawn by either side.</summary>
internal enum GoalStep
{
    Agree,
    Withdraw,
    Mark,
    Reply,

    /// <summary>Takes back the agreement, so that it is a proposal again.</summary>
    Reopen,

    /// <summary>Replaces the mark, also after January. The earlier one stays visible, and the person can reply anew.</summary>
    CorrectMark,
}

/// <summary>Proposes a goal for a post that the person holds, with the fact that will prove it. By the person or by the level above.</summary>
internal sealed record ProposeGoal(
    string? RequestId,
    string? Node,
    int Year,
    [Text(500, Lines = true)] string? Text,
    ProofPlan? Proof
);

/// <param name="Text">The reason for a mark or a correction, or the reply to a mark.</param>
internal sealed record StepGoal(
    string? RequestId,
    long Version,
    GoalStep? Step,
    [Text(500, Lines = true)] string? Text = null,
    GoalMark? Mark = null
);

/// <param name="AgreedBy">Names, like <paramref name="ProposedBy"/> and <paramref name="MarkedBy"/>.</param>
internal sealed record GoalView(
    string Id,
    string Node,
    string Text,
    Evidence Evidence,
    long Version,
    string ProposedBy,
    string? AgreedBy,
    GoalMark? Mark,
    string? Reason,
    string? MarkedBy,
    string? Reply,
    GoalStep[] Steps
)
{
    /// <summary>What was corrected or taken back.</summary>
    public Amendment[] Amendments { get; init; } = [];
}

[method: ExplicitConstructor]
internal sealed record Goal(
    string Id,
    string Member,
    string Node,
    Role Role,
    int Year,
    string Text,
    ProofKind Proof,
    string Subject,
    int Origin,
    int Target,
    long Version,
    string ProposedBy,
    DateTimeOffset At,
    string ProposerName,
    string? AgreedBy,
    GoalMark? Mark,
    string? Reason,
    string? MarkedBy,
    string? Reply
);

/// <summary>
/// The goals of secretaries and instructors. The facts are shown beside each, and the level above decides what they
/// amount to.
/// </summary>
internal sealed class Goals(
    CommandRunner commands,
    HubDatabase database,
    FileTerms terms,
    Proofs proofs,
    Amendments amendments,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, INodeEnds
{
    private const int Max = 5;
    private const int NewcomerDays = 31;

    private DateOnly Today => calendar.DateOf(clock.Now());

    public Task<Refusal?> Propose(Actor actor, string member, ProposeGoal request) =>
        commands.Run(actor.Member, request.RequestId, $"goal {member} {request.Year}", async now =>
        {
            Sql count = $"select count(*) from goal where member = {member} and year = {request.Year}";
            if ((await terms.GetAll(actor, member)).LastOrDefault(it => it.Node == request.Node) is not { } term)
            {
                return CommonRefusals.NotFound;
            }

            var (id, text, proof) = (Ids.New("go-"), Texts.Required(() => request.Text), proofs.Parse(request.Proof));
            return !IsAgreeing(term, request.Year) ? SecretaryFileRefusals.GoalTime
                : text is null ? AssessmentRefusals.Text
                : proof is null ? TaskRefusals.Proof
                : await database.First<long>(count) >= Max ? SecretaryFileRefusals.MaxGoals
                : Notify(term, actor)
                    .Audit(SecretaryFileActions.Goal, member, id)
                    .Must(Proposed(id, term, request.Year, text, proof, actor.Member, now));
        });

    public Task<Refusal?> Step(Actor actor, string id, StepGoal request) =>
        commands.Run(actor.Member, request.RequestId, $"goal {id} {request.Step}", async now =>
        {
            if (
                await Where($"g.id = {id}") is not [var goal]
                || TermOf(goal, await terms.GetAll(actor, goal.Member)) is not { } term
            )
            {
                return CommonRefusals.NotFound;
            }

            var text = Texts.Required(() => request.Text);
            var refusal =
                request.Step is not { } step ? CommonRefusals.Invalid
                : goal.Version != request.Version ? AssessmentRefusals.Second
                : Validate(actor, goal, term, step)
                    ?? (
                        step is not (GoalStep.Agree or GoalStep.Withdraw) && text is null ? AssessmentRefusals.Text
                        : step is GoalStep.Mark or GoalStep.CorrectMark && request.Mark is null ? CommonRefusals.Invalid
                        : null
                    );
            Sql same = $"where id = {id} and version = {goal.Version}";
            var changes = Notify(term, actor).Audit(SecretaryFileActions.Goal, goal.Member, $"{id} {request.Step}");
            return refusal is not null
                ? refusal
                : request.Step switch
                {
                    GoalStep.Agree => changes
                        .Must($"update goal set version = version + 1, agreed_by = {actor.Member} {same}")
                        .Then(NoticeOf(goal, FlowEvent.Granted).Send([goal.ProposedBy], actor.Member, now)),
                    GoalStep.Withdraw => changes
                        .Must($"delete from goal {same}")
                        .Then(NoticeOf(goal, FlowEvent.Declined).Send([goal.ProposedBy], actor.Member, now)),
                    GoalStep.Mark => changes
                        .Must(
                            $"update goal set version = version + 1, mark = {request.Mark}, reason = {text}, marked_by = {actor.Member} {same}"
                        )
                        .Then(NoticeOf(goal, FlowEvent.Answered).Send([goal.Member], actor.Member, now)),
                    GoalStep.Reopen => changes
                        .Must($"update goal set version = version + 1, agreed_by = null {same}")
                        .Then(Note(AmendmentKind.GoalAgreement, goal).By(actor, text, now)),
                    GoalStep.CorrectMark => changes
                        .Must(
                            $"""
                            update goal set version = version + 1, mark = {request.Mark}, reason = {text},
                                marked_by = {actor.Member}, reply = null {same}
                            """
                        )
                        .Then(Note(AmendmentKind.GoalMark, goal).By(actor, text, now)),
                    _ => changes.Must($"update goal set version = version + 1, reply = {text} {same}"),
                };
        });

    /// <summary>
    /// Whether goals for a year can be proposed and agreed now. The root's secretary has nobody to agree with.
    /// </summary>
    public bool IsAgreeing(FileTerm term, int year) =>
        term.Holds(Today, calendar)
        && !(term.Role == Role.Secretary && Rights.IsRoot(term.Path))
        && (
            year == Today.Year
                ? Today.Month == 1 || Today <= calendar.DateOf(term.Since).AddDays(NewcomerDays)
                : year == Today.Year + 1 && Today.Month == 12
        );

    /// <summary>An agreed goal stays in the file with its term. A proposal has nobody left to answer it.</summary>
    void INodeEnds.Ends(Changes changes, string node, TreeEvent change) =>
        changes.May($"delete from goal where node = {node} and agreed_by is null");

    /// <summary>Changes no row where the person has all their goals.</summary>
    public static Sql Proposed(
        string id,
        FileTerm term,
        int year,
        string text,
        Proof proof,
        string actorId,
        DateTimeOffset at
    ) =>
        $"""
            insert into goal (id, member, node, role, year, text, proof, subject, origin, target, version, proposed_by,
                at)
            select {id}, {term.Member}, {term.Node}, {term.Role}, {year}, {text}, {proof.Kind}, {proof.Subject},
                {proof.Origin}, {proof.Target}, 0, {actorId}, {at}
            where (select count(*) from goal where member = {term.Member} and year = {year}) < {Max}
            """;

    internal async Task<GoalView[]> GetAll(Actor actor, FileTerm[] visible, int year, CancellationToken cancellation)
    {
        var goals = (await Where($"g.member = {visible[0].Member} and g.year = {year}"))
            .Select(it => (Goal: it, Term: TermOf(it, visible)))
            .Where(static it => it.Term is not null)
            .ToArray();
        var evidence = await proofs.Read(
            goals.Select(it =>
                (new Proof(it.Goal.Proof, it.Goal.Subject, it.Goal.Origin, it.Goal.Target), ScopeOf(it.Term!, year))
            ),
            cancellation
        );
        var amended = await amendments.OfEach(goals.Select(static it => it.Goal.Id));
        return
        [
            .. goals.Zip(evidence, (it, facts) =>
                new GoalView(
                    it.Goal.Id,
                    it.Goal.Node,
                    it.Goal.Text,
                    facts,
                    it.Goal.Version,
                    it.Goal.ProposerName,
                    it.Goal.AgreedBy,
                    it.Goal.Mark,
                    it.Goal.Reason,
                    it.Goal.MarkedBy,
                    it.Goal.Reply,
                    [.. Enum.GetValues<GoalStep>().Where(step => Validate(actor, it.Goal, it.Term!, step) is null)]
                )
                {
                    Amendments = [.. amended[it.Goal.Id]],
                }
            ),
        ];
    }

    internal Refusal? Validate(Actor actor, Goal goal, FileTerm term, GoalStep step)
    {
        var (isOwn, isAgreed) = (actor.Member == goal.Member, goal.AgreedBy is not null);
        return step switch
        {
            GoalStep.Agree => isAgreed ? SecretaryFileRefusals.GoalStage
            : isOwn == (goal.ProposedBy == goal.Member) ? SecretaryFileRefusals.GoalParty
            : IsAgreeing(term, goal.Year) ? null
            : SecretaryFileRefusals.GoalTime,
            GoalStep.Withdraw => isAgreed ? SecretaryFileRefusals.GoalStage : null,
            GoalStep.Mark => isOwn ? SecretaryFileRefusals.GoalParty
            : !isAgreed || goal.Mark is not null ? SecretaryFileRefusals.GoalStage
            : Today >= new DateOnly(goal.Year, 12, 1) && Today < new DateOnly(goal.Year + 1, 2, 1) ? null
            : SecretaryFileRefusals.GoalTime,
            // Later in the year nobody gets rid of their own goal.
            GoalStep.Reopen => !isAgreed || goal.Mark is not null ? SecretaryFileRefusals.GoalStage
            : isOwn && !IsAgreeing(term, goal.Year) ? SecretaryFileRefusals.GoalTime
            : null,
            GoalStep.CorrectMark => isOwn ? SecretaryFileRefusals.GoalParty
            : goal.Mark is null ? SecretaryFileRefusals.GoalStage
            : null,
            _ => !isOwn ? SecretaryFileRefusals.GoalParty
            : goal is { Mark: not null, Reply: null } ? null
            : SecretaryFileRefusals.GoalStage,
        };
    }

    internal static FileTerm? TermOf(Goal goal, IEnumerable<FileTerm> terms) =>
        terms.LastOrDefault(it => it.Member == goal.Member && it.Node == goal.Node && it.Role == goal.Role);

    internal Task<IReadOnlyList<Goal>> Where(Sql which) =>
        database.Query<Goal>(
            $"""
            select g.id, g.member, g.node, g.role, g.year, g.text, g.proof, g.subject, g.origin, g.target, g.version,
                g.proposed_by, g.at, p.name as proposer_name,
                a.name as agreed_by, g.mark, g.reason, k.name as marked_by, g.reply
            from goal g join member p on p.id = g.proposed_by left join member a on a.id = g.agreed_by
                left join member k on k.id = g.marked_by
            where {which} order by g.at, g.id
            """
        );

    private static DecisionRecord Note(AmendmentKind kind, Goal goal) =>
        new(kind, goal.Id, goal.Text)
        {
            Was = string.Join('\n', new[] { goal.Reason, goal.Reply }.OfType<string>()),
            Word = $"{goal.Mark}",
            Members = [goal.Member],
            Page = $"{goal.Member}/{goal.Year}",
        };

    private static Changes Notify(FileTerm term, Actor actor) =>
        Oversight.Notify([term.Node], term.Member, actor.Member);

    /// <summary>The days of the year on which the person held the post.</summary>
    private ProofScope ScopeOf(FileTerm term, int year) =>
        new(
            term.Node,
            term.Path,
            new[] { new DateOnly(year, 1, 1), calendar.DateOf(term.Since) }.Max(),
            new[]
            {
                new DateOnly(year, 12, 31),
                term.Until is { } end ? calendar.DateOf(end).AddDays(-1) : DateOnly.MaxValue,
            }.Min(),
            year,
            term.Member
        );

    private static FlowNotice NoticeOf(Goal goal, FlowEvent outcome) =>
        new(Flow.Goal, outcome, goal.Text, $"/org/files/{goal.Member}?year={goal.Year}");
}
