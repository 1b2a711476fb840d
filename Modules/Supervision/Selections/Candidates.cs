using Modules.Study;

namespace Modules.Supervision;

/// <summary>How people enter a selection, and what they do about their own application.</summary>
internal sealed class Candidates(
    CommandRunner commands,
    HubDatabase database,
    SelectionStore store,
    IOrganisationStore organisation,
    WorkingDays workingDays
) : IFeature
{
    /// <summary>Applications without an account in one selection: a flood fills no more than this.</summary>
    private const int MaxStrangers = 1_000;
    internal const int DisputeDays = 5;

    /// <param name="actor">
    /// Null for somebody without an account. They are compared with the other candidates only, never with the roster.
    /// </param>
    public Task<Refusal?> Apply(Actor? actor, string id, EnterSelection request) =>
        commands.Run(actor?.Member ?? PersonalLink.Hash(request.Link), request.RequestId, $"apply {id}", now =>
            Enter(id, request, request.Link is null ? actor : null, null, now)
        );

    /// <summary>
    /// An officer recommends a member whose files they keep, or somebody without an account, to whom they hand the
    /// link.
    /// </summary>
    public Task<Refusal?> Recommend(Actor actor, string id, EnterSelection request) =>
        commands.Run(actor.Member, request.RequestId, $"recommend {id} {request.Member}", async now =>
        {
            var member = request.Member is null ? null : await organisation.Actor(request.Member, default);
            return OfficerScope.NodesOf(actor).Length == 0 ? RightRefusals.PersonnelOnly
                : request.Member is not null
                && (member is null || Rights.AuthorizePersonnel(actor, member.Path) is not null)
                    ? CommonRefusals.NotFound
                : Approval.Bars(actor, request.Member) ? SelectionRefusals.Self
                : new Changes()
                    .Audit(SelectionActions.Recommend, id)
                    .Then(await Enter(id, request, member, actor.Member, now));
        });

    public async Task<Refusal?> Take(Actor? actor, TakeCandidateStep request)
    {
        Sql own =
            request.Link is null && actor is not null
                ? (Sql)$"a.member = {actor.Member} and a.id = {request.Application ?? ""}"
                : $"a.link = {PersonalLink.Hash(request.Link)}";
        return await store.Applications(own) is not [var known]
            ? ContactRefusals.LinkInvalid
            : await commands.Run(known.Id, request.RequestId, $"{request.Step} {request.Part}", async now =>
                await store.One(known.Selection) is { } selection && await store.Applications(own) is [var it]
                    ? (await store.Notify(selection, it.Member, now)).Then(Decide(selection, it, request, now))
                    : ContactRefusals.LinkInvalid
            );
    }

    private Changes Decide(Selection selection, Application it, TakeCandidateStep request, DateTimeOffset now)
    {
        var stage = it.StageIn(selection);
        // Whoever decides about this candidate decides again. Candidates who hand in together do not overtake each other.
        var step = new Changes().Must(
            $"update selection set version = version + 1 where id = {selection.Id} and state = {selection.State}"
        );
        return request.Step switch
        {
            CandidateStep.Agree when stage == CandidateStage.Recommended => step.Must(
                $"update selection_application set agreed_at = {now} where id = {it.Id} and agreed_at is null"
            ),
            CandidateStep.Withdraw when selection.State == SelectionState.Open && stage != CandidateStage.Withdrawn =>
                step.Must(
                    $"update selection_application set withdrawn_at = {now} where id = {it.Id} and withdrawn_at is null"
                ),
            CandidateStep.HandIn
                when stage == CandidateStage.Test && now >= selection.ClosesAt && selection.Test is [_, ..] test =>
                request.Answers?.Length != test.Length
                    ? SelectionRefusals.Answers
                    : step.Must(
                        SelectionStore.Score(
                            it.Id,
                            ScorePart.Test,
                            test.Where(
                                    (question, nth) =>
                                        ChosenOptions.Find(
                                            question,
                                            request.Answers[nth],
                                            request.Choices?.ElementAtOrDefault(nth)
                                        ) == question.Key
                                )
                                .Count()
                                * 100
                                / test.Length,
                            "",
                            now
                        )
                    ),
            CandidateStep.Dispute
                when it.ScoresFor(selection, null).FirstOrDefault(score => score.Part == request.Part)
                    is { Dispute: null } score => Texts.Required(() => request.Text) is not { } text
                ? ContactRefusals.Text
                : step.Must(
                    $"""
                    insert into selection_dispute (application, part, text, at, due_at, was)
                    values ({it.Id}, {score.Part}, {text}, {now}, {workingDays.EndOf(now, DisputeDays)},
                        {score.Score})
                    """
                ),
            _ => SelectionRefusals.Step,
        };
    }

    private async Task<Changes> Enter(
        string id,
        EnterSelection request,
        Actor? member,
        string? recommender,
        DateTimeOffset now
    )
    {
        if (await store.One(id) is not { } selection)
        {
            return CommonRefusals.NotFound;
        }

        var (application, link) = (Ids.New("ap-"), member is null ? PersonalLink.Hash(request.Link) : null);
        var (name, phone) = member is null
            ? (Texts.Required(() => request.Name), RosterWords.ToTypedPhone(request.Phone))
            : (member.Name, RosterWords.ToTypedPhone(request.Phone) ?? "");
        // The browser makes a new link each time, so somebody without an account is known by name and phone.
        Sql twice = member is null
            ? (Sql)$"link = {link} or (selection = {id} and name = {name} and phone = {phone})"
            : $"selection = {id} and member = {member.Member}";
        var refusal =
            !selection.TakesApplications(now) ? SelectionRefusals.Closed
            : member is null && !PersonalLink.IsSound(request.Link) ? CommonRefusals.Invalid
            : name is null ? ContactRefusals.Name
            : phone is null ? CommonRefusals.PhoneShape
            : member is not null
            && (Parties.IsAbove(member, selection.Path) || selection.PartOf(member.Member) is not null)
                ? SelectionRefusals.Self
            : await database.First<string>($"select id from selection_application where {twice}") is not null
                ? SelectionRefusals.Entered
            : member is null
            && recommender is null
            && await database.First<long>(
                $"select count(*) from selection_application where selection = {id} and member is null"
            ) >= MaxStrangers
                ? SelectionRefusals.Full
            : null;
        return refusal is not null ? refusal
            : Texts.Required(() => request.Statement) is not { } statement ? ContactRefusals.Text
            : (await store.Notify(selection, member?.Member, now))
                .Then(
                    member is not null && recommender is not null ? Parties.Call(member.Member, id, now) : new Changes()
                )
                .Must(
                    $"update selection set version = version + 1 where id = {id} and state = 'Open' and not exists (select 1 from selection_application where {twice})"
                )
                .Must(
                    $"""
                    insert into selection_application (id, selection, member, link, name, phone, statement,
                        recommended_by, at, agreed_at)
                    values ({application}, {id}, {member?.Member}, {link}, {name}, {phone}, {statement},
                        {recommender}, {now}, {(recommender is null ? now : (DateTimeOffset?)null)})
                    """
                );
    }
}
