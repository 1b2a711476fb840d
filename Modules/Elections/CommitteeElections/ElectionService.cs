using Grains.Gatherings;

namespace Modules.Elections;

/// <summary>
/// The steps of an election before and after its meeting. None of them can elect anybody: only
/// <see cref="ElectionVotes"/> does.
/// </summary>
internal sealed class ElectionService(
    CommandRunner commands,
    ElectionStore store,
    ElectionQueries queries,
    Constituencies constituencies,
    IOrganisationStore organisation,
    OfficeService offices,
    VoteQueries votes,
    PhonePermissions phones,
    ScrutineerAccounts accounts,
    HubCalendar calendar
) : IFeature
{
    private const int MaxScrutineers = 10;

    private delegate Task<Changes> Decision(Election election, Constituency unit, DateTimeOffset now);

    public Task<CommandOutcome> Call(Actor actor, string node, CallElection request) =>
        commands.RunFor(actor.Member, request.RequestId, $"elect {node}", async now =>
        {
            if (await constituencies.Find(actor, node) is not { Sees: true } unit)
            {
                return CommonRefusals.NotFound;
            }

            if (ElectionRules.ValidateCall(unit, request, await queries.FullMembers(unit.Node)) is { } refusal)
            {
                return refusal;
            }

            var election = new Election(
                Ids.New("el-"),
                unit.Node.Id,
                ElectionStage.Nominating,
                now,
                0,
                request.Years,
                ElectionRules.Races(request.Seats, request.Deputies)
            );
            return await store.Running(election.Node) is not null
                ? ElectionRefusals.Running
                : ElectionStore
                    .Insert(election)
                    .Then(await NotifyMembers(ElectionNews.Suggest, election, unit, now))
                    .NotifyPage(election.Node, ElectionNotices.Changed, election.Id)
                    .Audit(ElectionActions.Call, election.Node, election.Id)
                    .Answer(election.Id);
        });

    public Task<Refusal?> Suggest(Actor actor, string id, SuggestNames request) =>
        Step(
            actor,
            id,
            request.RequestId,
            "suggest",
            ElectionStage.Nominating,
            static (unit, _) => unit.IsMember ? null : RightRefusals.NotMember,
            async (election, unit, _) =>
                await People(request.Members, ElectionRules.MaxCandidates, person =>
                    ElectionRules.MayStand(unit, person)
                )
                    is not { } names
                    ? ElectionRefusals.Eligible
                    : new Changes()
                        .May($"delete from election_suggestion where election = {id} and member = {actor.Member}")
                        .Insert($"election_suggestion (election, member, nominee)", names, it =>
                            $"{id}, {actor.Member}, {it.Member}"
                        )
                        .NotifyPage(election.Node, ElectionNotices.Changed, id)
        );

    public Task<Refusal?> Propose(Actor actor, string id, ProposeCandidates request) =>
        Step(
            actor,
            id,
            request.RequestId,
            "propose",
            ElectionStage.Nominating,
            ValidateOrganiser,
            async (election, unit, now) =>
            {
                var races = new List<Race>();
                foreach (var race in election.Races)
                {
                    if (race.Vacant == 0)
                    {
                        races.Add(race);
                        continue;
                    }

                    var ids = request
                        .Candidates?.Where(it => it?.Role == race.Role)
                        .Select(static it => it.Member)
                        .ToArray();
                    if (
                        await People(ids, ElectionRules.MaxCandidates, person => ElectionRules.MayStand(unit, person))
                        is not { } people
                    )
                    {
                        return ElectionRefusals.Eligible;
                    }

                    races.Add(
                        race with
                        {
                            Candidates =
                                race.Role == Role.CommitteeMember
                                    ? StrokeOrder.Sort(people, static it => it.Name)
                                    : people,
                        }
                    );
                }

                var next = election.Enter(ElectionStage.Proposed, now) with { Races = [.. races], Note = "" };
                return ElectionRules.ValidateCandidates(next.Races)
                    ?? Save(next, ElectionActions.Propose)
                        .May(ElectionNotices.Withdraw(id))
                        .Then(await store.NotifyAbove(next, unit.Node.Path, now));
            }
        );

    public Task<Refusal?> Consent(Actor actor, string id, ConsentToCandidates request) =>
        Step(
            actor,
            id,
            request.RequestId,
            $"consent {request.Consents}",
            ElectionStage.Proposed,
            Approver(request.Version),
            async (election, unit, now) =>
            {
                if (
                    Texts.Read(() => request.Note, required: !request.Consents || unit.Node.Parent is null)
                    is not { } note
                )
                {
                    return ElectionRefusals.Reason;
                }

                var (stage, action, news) = request.Consents
                    ? (ElectionStage.Voting, ElectionActions.Consent, ElectionNews.Consented)
                    : (ElectionStage.Nominating, ElectionActions.Return, ElectionNews.Returned);
                var races = Array.ConvertAll(election.Races, race =>
                    race.Role == Role.CommitteeMember
                        ? race
                        : race with
                        {
                            Candidates =
                            [
                                .. race.Candidates.OrderBy(it => Array.IndexOf(request.Order ?? [], it.Member)),
                            ],
                        }
                );
                var committee = (await offices.Committee(election.Node, now)).Select(static it => it.Member);
                return Save(election.Enter(stage, now) with { Races = races, Note = note }, action)
                    .Then(ElectionNotices.Send(news, id, election.Node, committee, now))
                    .Then(await store.NotifyAbove(election, unit.Node.Path, now));
            }
        );

    public Task<Refusal?> SetMethod(Actor actor, string id, ProposeMethod request) =>
        Step(
            actor,
            id,
            request.RequestId,
            "method",
            ElectionStage.Voting,
            ValidateOrganiser,
            async (election, unit, now) =>
                Edits.Merge(
                    request,
                    request with
                    {
                        OnPhones = election.Method?.OnPhones ?? false,
                        Scrutineers = election.Method?.Scrutineers.Select(static it => it.Member).ToArray(),
                    },
                    out var edit
                )
                ?? await People(edit.Scrutineers, MaxScrutineers, person =>
                    (unit with { Actor = person }).IsMember && !Approval.Bars(person, election.Named)
                ) switch
                {
                    null or { Length: < Voting.MinScrutineers } => ElectionRefusals.Scrutineers,
                    _ when edit.OnPhones && !await phones.Allows(election.Node, calendar.DateOf(now)) =>
                        VoteRefusals.Phones,
                    var scrutineers => await accounts.Check(scrutineers.Select(static it => it.Member))
                        ?? await ValidateNoOpenVote(id)
                        ?? Save(
                            election with
                            {
                                Method = new ElectionMethod(edit.OnPhones, scrutineers, AdoptedIn: null),
                            },
                            ElectionActions.Method
                        ),
                }
        );

    public Task<Refusal?> Share(Actor actor, string id, SharePortfolios request) =>
        Step(actor, id, request.RequestId, "share", ElectionStage.Elected, ValidateOrganiser, (election, _, _) =>
            Task.FromResult(
                Edits.Merge(request, request with { Portfolios = election.Portfolios }, out var edit) is { } clash
                    ? clash
                : edit.Portfolios is { } shares
                && shares.All(it => IsPortfolio(election, it))
                && shares.DistinctBy(static it => it.Role).Count() == shares.Length
                    ? Save(election with { Portfolios = shares }, ElectionActions.Share)
                : ElectionRefusals.Portfolios
            )
        );

    public Task<Refusal?> Confirm(Actor actor, string id, ConfirmElection request) =>
        Step(
            actor,
            id,
            request.RequestId,
            "confirm",
            ElectionStage.Elected,
            Approver(request.Version),
            async (election, unit, now) =>
            {
                if (Texts.Read(() => request.Note, required: unit.Node.Parent is null) is not { } note)
                {
                    return ElectionRefusals.Reason;
                }

                var outgoing = (await offices.Committee(election.Node, now)).Where(post => !Stays(post));
                var incoming = (await queries.Incoming(election, unit)).Select(static it => (it.Member, it.Role));
                return Save(election.Enter(ElectionStage.Confirmed, now) with { Note = note }, ElectionActions.Confirm)
                    .Then(OfficeService.Succeed(election.Node, id, outgoing, incoming, election.Years, now))
                    .Then(await End(ElectionNews.Confirmed, election, unit, now));

                bool Stays(OfficeLine post) =>
                    ElectionRules.MayStay(election, post)
                    && (request.Keep?.Contains(new HeldPost(post.Member, post.Role)) ?? post.Reason is not null);
            }
        );

    /// <summary>Also how the level above refuses to confirm a result.</summary>
    public Task<Refusal?> Cancel(Actor actor, string id, GiveReason request) =>
        Step(actor, id, request.RequestId, "cancel", null, ElectionRules.ValidateCancel, async (election, unit, now) =>
            Texts.Required(() => request.Reason) is not { } reason
                ? ElectionRefusals.Reason
                : await ValidateNoOpenVote(id)
                    ?? Save(election.Enter(ElectionStage.Cancelled, now) with { Note = reason }, ElectionActions.Cancel)
                        .Then(await End(ElectionNews.Cancelled, election, unit, now))
        );

    private Task<Refusal?> Step(
        Actor actor,
        string id,
        string? request,
        string step,
        ElectionStage? stage,
        Func<Constituency, Election, Refusal?> ask,
        Decision decide
    ) => commands.Run(actor.Member, request, $"{step} {id}", async now => await store.Open(actor, id) switch
            {
                null => CommonRefusals.NotFound,
                var (election, unit) when ask(unit, election) is { } refusal => refusal,
                var (election, _) when stage is not null && election.Stage != stage => ElectionRefusals.Stage,
                var (election, unit) => await decide(election, unit, now),
            });

    private static Refusal? ValidateOrganiser(Constituency unit, Election election) =>
        unit.Organises ? null : ElectionRefusals.Committee;

    // An approval holds for what the officer has read, not for what was sent in since.
    private static Func<Constituency, Election, Refusal?> Approver(long version) =>
        (unit, election) =>
            ElectionRules.ValidateAbove(unit, election)
            ?? (election.Version == version ? null : ElectionRefusals.Version);

    private async Task<Refusal?> ValidateNoOpenVote(string id) =>
        (await votes.About(id)).Any(static vote => vote.State == VoteState.Open) ? VoteRefusals.Running : null;

    private static bool IsPortfolio(Election election, HeldPost? post) =>
        post is { Role: Role.Organisation or Role.Publicity or Role.Discipline }
        && election.Committee?.Any(it => it.Member == post.Member) == true;

    /// <summary>
    /// In the order given. Null if there are too many, or one is unknown, named twice or not allowed.
    /// </summary>
    private async Task<Nominee[]?> People(string[]? ids, int max, Func<Actor, bool> allowed)
    {
        if (ids is null || ids.Length > max || !ids.All(RequestId.IsValid))
        {
            return null;
        }

        var found = await organisation.Actors(ids, default);
        return found.Count == ids.Length && found.Values.All(allowed)
            ? Array.ConvertAll(ids, id => new Nominee(id, found[id].Name))
            : null;
    }

    private async Task<Changes> End(ElectionNews news, Election election, Constituency unit, DateTimeOffset now) =>
        (await NotifyMembers(news, election, unit, now))
            .May($"delete from election_suggestion where election = {election.Id}")
            .Then(await store.NotifyAbove(election, unit.Node.Path, now));

    private async Task<Changes> NotifyMembers(
        ElectionNews news,
        Election election,
        Constituency unit,
        DateTimeOffset now
    ) => ElectionNotices.Send(news, election.Id, election.Node, await constituencies.PartyMembers(unit.Node), now);

    private static Changes Save(Election next, string action) =>
        ElectionStore.Save(next).Audit(action, next.Node, next.Id);
}

/// <summary>Names in the audit. They are stored; never rename one.</summary>
internal static class ElectionActions
{
    public const string Call = "election.call";
    public const string Cancel = "election.cancel";
    public const string Confirm = "election.confirm";
    public const string Consent = "election.consent";
    public const string Method = "election.method";
    public const string Propose = "election.propose";
    public const string Return = "election.return";
    public const string Share = "election.share";
}
