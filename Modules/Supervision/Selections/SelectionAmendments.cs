using System.Text.Json.Serialization;

namespace Modules.Supervision;

/// <summary>Corrects the score of a test on paper.</summary>
internal sealed record CorrectTestScore(
    string? RequestId,
    string? Application,
    [property: JsonRequired] int Score,
    [Text(DecisionRecord.MaxReasonLength, Lines = true)] string? Reason,
    FieldValues? Was = null
) : IEdit;

/// <summary>Takes back the committee's yes or no.</summary>
internal sealed record UndecideCandidate(
    string? RequestId,
    string? Application,
    [Text(DecisionRecord.MaxReasonLength, Lines = true)] string? Reason
);

/// <summary>The committee corrects its own steps while the selection is open. The candidate reads each correction.</summary>
internal sealed class SelectionAmendments(CommandRunner commands, SelectionStore store) : IFeature
{
    public Task<Refusal?> CorrectScore(Actor actor, string id, CorrectTestScore request) =>
        Run(actor, id, request.RequestId, SelectionActions.CorrectScore, request.Application, (it, application, now) =>
            it.Questions.Length > 0
            || Array.Find(application.Scores, static one => one.Part == ScorePart.Test) is not { } given
                ? AmendmentRefusals.Nothing
            : given.Dispute is not null ? SelectionRefusals.MarkDisputed
            : application.CommitteeYes is not null ? SelectionRefusals.DecidedSince
            : Edits.Merge(request, request with { Score = given.Score }, out var edit) is { } clash ? clash
            : edit.Score is < 0 or > 100 ? SelectionRefusals.Score
            : edit.Score == given.Score ? AmendmentRefusals.Same
            : new Changes()
                .Must(
                    $"""
                    update selection_score set score = {edit.Score}, given_by = {actor.Member}, at = {now}
                    where application = {application.Id} and part = {ScorePart.Test}
                    """
                )
                .Then(
                    (Note(AmendmentKind.TestScore, it, application) with { Was = $"{given.Score}" }).By(
                        actor,
                        request.Reason,
                        now
                    )
                )
        );

    public Task<Refusal?> Undecide(Actor actor, string id, UndecideCandidate request) =>
        Run(actor, id, request.RequestId, SelectionActions.Undecide, request.Application, (it, application, now) =>
            application.CommitteeYes is null
                ? AmendmentRefusals.Nothing
                : new Changes()
                    .Must($"update selection_application set committee_yes = null where id = {application.Id}")
                    .Then(Note(AmendmentKind.CandidateDecision, it, application).By(actor, request.Reason, now))
        );

    private static DecisionRecord Note(AmendmentKind kind, Selection it, Application application) =>
        new(kind, application.Id, it.Title) { Members = application.Member is { } member ? [member] : [] };

    private Task<Refusal?> Run(
        Actor actor,
        string id,
        string? request,
        string action,
        string? requested,
        Func<Selection, Application, DateTimeOffset, Changes> decide
    ) => commands.Run(actor.Member, request, $"{id} {action} {requested}", async now => await store.One(id)
                is not { } it
            || !await store.IsRunBy(actor, it)
            || await store.Application(it, requested) is not { } application
                ? CommonRefusals.NotFound
            : it.State != SelectionState.Open ? SelectionRefusals.EndedSince
            : (await store.Step(it, application.Member, now))
                .Push(actor.Member, Parties.Notice, id)
                .Audit(action, id, application.Id)
                .Then(decide(it, application, now)));
}
