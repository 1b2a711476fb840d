using Modules.Study;
using Platform.Organisation;
using Platform.Storage;

namespace Modules.Supervision;

/// <summary>How people enter a selection, and what they do about their own application.</summary>
public sealed class Candidates(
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

    /// <param name="by">
    /// Null for somebody without an account. They are compared with the other candidates only, never with the roster.
    /// </param>
    public Task<Refusal?> Apply(Actor? by, string id, EnterSelection asked) =>
        commands.Run(by?.Member ?? PersonalLink.Hash(asked.Link), asked.RequestId, $"apply {id}", now =>
            Enter(id, asked, asked.Link is null ? by : null, null, now)
        );

    /// <summary>
    /// An officer recommends a member whose files they keep, or somebody without an account, to whom they hand the
    /// link.
    /// </summary>
    public Task<Refusal?> Recommend(Actor by, string id, EnterSelection asked) =>
        commands.Run(by.Member, asked.RequestId, $"recommend {id} {asked.Member}", async now =>
        {
            var member = asked.Member is null ? null : await organisation.Actor(asked.Member, default);
            return DeskScope.NodesOf(by).Length == 0 ? RightRefusals.PersonnelOnly
                : asked.Member is not null && (member is null || Rights.AskPersonnel(by, member.Path) is not null)
                    ? Rulebook.NotFound
                : Approval.Bars(by, asked.Member) ? SelectionRefusals.Self
                : new Changes()
                    .Audit(SelectionActions.Recommend, id)
                    .Then(await Enter(id, asked, member, by.Member, now));
        });

    public async Task<Refusal?> Take(Actor? by, TakeCandidateStep asked)
    {
        Sql own =
            asked.Link is null && by is not null
                ? (Sql)$"a.member = {by.Member} and a.id = {asked.Application ?? ""}"
                : $"a.link = {PersonalLink.Hash(asked.Link)}";
        return await store.Applications(own) is not [var known]
            ? ContactRefusals.LinkInvalid
            : await commands.Run(known.Id, asked.RequestId, $"{asked.Step} {asked.Part}", async now =>
                await store.One(known.Selection) is { } selection && await store.Applications(own) is [var it]
                    ? (await store.Tell(selection, it.Member, now)).Then(Decide(selection, it, asked, now))
                    : ContactRefusals.LinkInvalid
            );
    }

    private Changes Decide(Selection selection, Application it, TakeCandidateStep asked, DateTimeOffset now)
    {
        var stage = it.StageIn(selection);
        // Whoever decides about this candidate decides again. Candidates who hand in together do not overtake each other.
        var step = new Changes().Must(
            $"update selection set version = version + 1 where id = {selection.Id} and state = {selection.State}"
        );
        return asked.Step switch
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
                asked.Answers?.Length != test.Length
                    ? SelectionRefusals.Answers
                    : step.Must(
                        SelectionStore.Score(
                            it.Id,
                            ScorePart.Test,
                            test.Where(
                                    (question, nth) =>
                                        ChosenOptions.Of(
                                            question,
                                            asked.Answers[nth],
                                            asked.Choices?.ElementAtOrDefault(nth)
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
                when it.ScoresFor(selection, null).FirstOrDefault(score => score.Part == asked.Part)
                    is { Dispute: null } score => Texts.Required(() => asked.Text) is not { } text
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
        EnterSelection asked,
        Actor? member,
        string? recommender,
        DateTimeOffset now
    )
    {
        if (await store.One(id) is not { } selection)
        {
            return Rulebook.NotFound;
        }

        var (application, link) = (Ids.New("ap-"), member is null ? PersonalLink.Hash(asked.Link) : null);
        var (name, phone) = member is null
            ? (Texts.Required(() => asked.Name), RosterWords.ToTypedPhone(asked.Phone))
            : (member.Name, RosterWords.ToTypedPhone(asked.Phone) ?? "");
        // The browser makes a new link each time, so somebody without an account is known by name and phone.
        Sql twice = member is null
            ? (Sql)$"link = {link} or (selection = {id} and name = {name} and phone = {phone})"
            : $"selection = {id} and member = {member.Member}";
        var refusal =
            !selection.TakesApplications(now) ? SelectionRefusals.Closed
            : member is null && !PersonalLink.IsSound(asked.Link) ? Rulebook.Invalid
            : name is null ? ContactRefusals.Name
            : phone is null ? Rulebook.PhoneShape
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
            : Texts.Required(() => asked.Statement) is not { } statement ? ContactRefusals.Text
            : (await store.Tell(selection, member?.Member, now))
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
