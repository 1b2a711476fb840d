using System.Text.Json.Serialization;
using Platform.Storage.Queries;

namespace Modules.Supervision;

/// <summary>The caller has talked with a member.</summary>
/// <param name="Day">In this year or the last; today if absent.</param>
/// <param name="Note">Only the two of them read it.</param>
/// <param name="ForYear">The year of its day, which is the default, or the one before.</param>
internal sealed record RecordTalk(
    string? RequestId,
    string? Member,
    DateOnly? Day = null,
    [Text(2_000, Lines = true)] string? Note = null,
    int? ForYear = null
);

internal sealed record DenyTalk(string? RequestId);

/// <summary>An entry in an activist's file.</summary>
internal sealed record ReviewActivist(string? RequestId, string? Member, [Text(500, Lines = true)] string? Text);

/// <summary>谈心谈话, as either of the two sees it.</summary>
/// <param name="With">The other person's name.</param>
/// <param name="Entered">The reader entered it, so it is the other who can deny it.</param>
[method: ExplicitConstructor]
internal sealed record OwnTalk(
    string Id,
    string With,
    DateOnly Day,
    bool Entered,
    bool Denied,
    [property: JsonIgnore] DateTimeOffset At
)
{
    [PrivateText(At = "NotedAt")]
    public string? Note { get; init; }

    /// <summary>When the reader wrote the note; null if the other did.</summary>
    [JsonIgnore]
    public DateTimeOffset? NotedAt => Entered ? At : null;

    /// <summary>Only if it is for the year before that of its date.</summary>
    public int? ForYear { get; init; }
}

[method: ExplicitConstructor]
internal sealed record ActivistReview(
    [property: JsonIgnore] string Member,
    DateOnly Day,
    string Text,
    string By,
    string Id
);

/// <summary>Somebody whom a duty is about.</summary>
/// <param name="Day">Of the period's last talk or entry; absent while there is none.</param>
internal sealed record DutyPerson(
    string Member,
    [property: NameOf("Member", Also = ["Reviews", "OwnTalk"], Line = WithheldLine.GoesLast)] string Name,
    DateOnly? Day,
    ActivistReview[] Reviews
)
{
    /// <summary>Of the last talk in the period that the reader recorded, and so can take back.</summary>
    public DateOnly? OwnTalk { get; init; }

    public NamesakeHint? Namesake { get; init; }
}

/// <summary>The two duties that are done person by person: talks with members, and the review of activists.</summary>
internal sealed class PersonalDuties(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    BranchPeople people,
    YearReader reader,
    YearTalks yearTalks,
    DutyPolicies policies,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, INodeEnds
{
    /// <summary>The kind of notice that a member's own page has changed.</summary>
    public const string Notice = NoticeKinds.Life;

    /// <summary>Of the running period, those who still wait first.</summary>
    public async Task<DutyPerson[]> GetAll(NodeRow branch, string duty, string officer = "")
    {
        var (now, isTalk) = (clock.Now(), duty == DutyIds.Talks);
        var period = Period.From(
            (await policies.Versions()).Running(calendar.DateOf(now)).FirstOrDefault(it => it.Id == duty)?.Cycle
                ?? Cycle.Year,
            calendar.DateOf(now)
        );
        var whom = (await people.At([branch.Id], now))[branch.Id]
            .Where(it => isTalk ? Rights.IsPartyMember(it.Category) : it.Category == Category.Activist)
            .ToList();
        string[] activists = isTalk ? [] : [.. whom.Select(static it => it.Member)];
        var talks = isTalk ? await yearTalks.In([branch.Id], period) : [];
        var (days, reviews) = (
            isTalk ? YearTalks.ByPerson(talks) : await reader.Entries(activists, period),
            (await Reviews(activists)).ToLookup(static it => it.Member)
        );
        var own = talks
            .Where(it => it.Officer == officer)
            .ToLookup(static it => it.Member, static it => (DateOnly?)it.Day);
        return
        [
            .. whom.Select(it => new DutyPerson(
                    it.Member,
                    it.Name,
                    days[it.Member].Max(static day => (DateOnly?)day),
                    [.. reviews[it.Member]]
                )
                {
                    OwnTalk = own[it.Member].Max(),
                })
                .OrderBy(static it => it.Day is not null)
                .ThenBy(static it => it.Name, StringComparer.Ordinal)
                .ThenBy(static it => it.Member, StringComparer.Ordinal),
        ];
    }

    public Task<Refusal?> Talk(Actor actor, NodeRow branch, RecordTalk request) =>
        commands.Run(actor.Member, request.RequestId, $"talk {request.Member}", async now =>
        {
            var (day, member, note) = (
                request.Day ?? calendar.DateOf(now),
                request.Member ?? "",
                Texts.Optional(() => request.Note)
            );
            if (await CheckTalk(actor, branch, member, day, request.ForYear, now) is { } refusal)
            {
                return refusal;
            }

            if (note is null)
            {
                return DutyRefusals.TalkNote;
            }

            var forYear = CountedYear.IfEarlier(request.ForYear, day);
            var stored = await database.First<(string Id, long? DeniedAt, int? ForYear, string? Note)?>(
                $"select id, denied_at, for_year, note from talk where member = {member} and day = {day} and officer = {actor.Member}"
            );
            if (stored is { DeniedAt: not null })
            {
                return DutyRefusals.TalkDenied;
            }

            if (stored is { } same)
            {
                return same.ForYear == forYear && (note is "" || note == same.Note)
                    ? new Changes()
                    : DutyRefusals.TalkTwice;
            }

            return Changed(branch.Id, member, forYear ?? day.Year)
                .Audit(DutyActions.Talk, member)
                .May(new Notification(member, Urgency.Never, now).Line)
                .Must(
                    $"""
                    insert into talk (id, node, officer, member, day, at, for_year, note)
                    values ({Ids.New(
                        "tk-"
                    )}, {branch.Id}, {actor.Member}, {member}, {day}, {now}, {forYear}, nullif({note}, ''))
                    """
                );
        });

    public Task<Refusal?> Deny(Actor actor, string id, DenyTalk request) =>
        commands.Run(actor.Member, request.RequestId, $"deny {id}", async now =>
            await database.First<(string Node, string Officer, DateOnly Day, int? ForYear)?>(
                $"select node, officer, day, for_year from talk where id = {id} and member = {actor.Member}"
            )
                is var (node, officer, day, forYear)
                ? Changed(node, actor.Member, forYear ?? day.Year)
                    .Push(officer, Notice, officer)
                    .Audit(DutyActions.Deny, actor.Member)
                    .May($"update talk set denied_at = {now} where id = {id} and denied_at is null")
                : CommonRefusals.NotFound
        );

    public Task<Refusal?> Review(Actor actor, NodeRow branch, ReviewActivist request) =>
        commands.Run(actor.Member, request.RequestId, $"review {request.Member}", async now =>
        {
            var (text, member) = (Texts.Required(() => request.Text), request.Member ?? "");
            return await Validate(actor, branch, member, static it => it == Category.Activist) is { } refusal ? refusal
                : text is null ? DutyRefusals.ReviewText
                : Changed(branch.Id, member)
                    .Audit(DutyActions.Review, member)
                    .Must(
                        $"insert into activist_review (id, member, day, text, officer) values ({Ids.New("ar-")}, {member}, {calendar.DateOf(now)}, {text}, {actor.Member})"
                    );
        });

    /// <summary>The latest first.</summary>
    public Task<IReadOnlyList<OwnTalk>> Talks(string member, CancellationToken cancellation = default) =>
        database.Query<OwnTalk>(
            $"""
            select t.id, m.name as "with", t.day, t.entered, case when t.denied_at is null then 0 else 1 end as denied,
                t.at, t.note, t.for_year
            from (
                select id, officer as other, day, 0 as entered, denied_at, at, note, for_year from talk where member = {member}
                union all select id, member, day, 1, denied_at, at, note, for_year from talk where officer = {member}) t
            join member m on m.id = t.other order by t.entered, t.day desc, t.at desc, t.id limit {Paging.Max}
            """,
            cancellation
        );

    public Task<IReadOnlyList<ActivistReview>> Reviews(params string[] members) =>
        database.Query<ActivistReview>(
            $"""
            select r.member, r.day, r.text, m.name as "by", r.id
            from activist_review r join member m on m.id = r.officer
            where r.member in {members} and r.withdrawn_at is null order by r.day desc, r.id
            """
        );

    // The year's talks go with the people.
    void INodeEnds.Merges(Changes changes, string node, string into, TreeEvent change) =>
        changes.May(
            $"update talk set node = {into} where node = {node} and for_year is null and day >= {Period.From(Cycle.Year, calendar.DateOf(change.At)).First}"
        );

    internal static Changes Changed(string branch, string member, int? year = null) =>
        new Changes()
            .TouchDuties(branch, year)
            .Push(member, Notice, member)
            .NotifyPage(branch, DutyReckoner.Notice, branch);

    private async Task<Refusal?> CheckTalk(
        Actor actor,
        NodeRow branch,
        string member,
        DateOnly day,
        int? forYear,
        DateTimeOffset now
    )
    {
        var today = calendar.DateOf(now);
        if (
            (
                Rights.AuthorizePersonnel(actor, branch.Path)
                ?? (Approval.Bars(actor, member) ? DutyRefusals.Self : null)
            ) is
            { } refusal
        )
        {
            return refusal;
        }

        if (
            (day > today || day.Year < today.Year - 1 ? DutyRefusals.TalkDay : CountedYear.Check(forYear, day)) is
            { } wrong
        )
        {
            return wrong;
        }

        var countsOn = CountedYear.Day(forYear, day);
        if (countsOn == today || branch.Kind is not (NodeKind.Branch or NodeKind.JointBranch))
        {
            return await Validate(actor, branch, member, Rights.IsPartyMember);
        }

        return await BelongedOn(day) && (countsOn == day || await BelongedOn(countsOn))
            ? null
            : DutyRefusals.TalkPerson;

        // Somebody who came or left that day belonged for a part of it.
        async Task<bool> BelongedOn(DateOnly then) =>
            await BelongedAt(calendar.At(then, TimeOnly.MinValue))
            || await BelongedAt(calendar.At(then, TimeOnly.MaxValue));

        async Task<bool> BelongedAt(DateTimeOffset at) =>
            (await yearTalks.MembersAt(branch, at)).Any(it => it.Member == member);
    }

    private async Task<Refusal?> Validate(Actor actor, NodeRow branch, string member, Func<Category, bool> isMeant) =>
        Rights.AuthorizePersonnel(actor, branch.Path)
        ?? (
            Approval.Bars(actor, member) ? DutyRefusals.Self
            : branch.Kind is NodeKind.Branch or NodeKind.JointBranch
            && await organisation.Actor(member, default) is { } person
            && isMeant(person.Category)
            && person.Path.StartsWith(branch.Path, StringComparison.Ordinal)
                ? null
            : CommonRefusals.NotFound
        );
}
