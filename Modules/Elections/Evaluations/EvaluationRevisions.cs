using System.Text.Json;

namespace Modules.Elections;

/// <summary>A new version of a grade that has been released.</summary>
internal sealed record ReviseGrade(
    string? RequestId,
    string? Member,
    Grade? Grade,
    [Text(200)] string? Reason,
    FieldValues? Was = null
) : IEdit;

/// <summary>A new version of the count of the paper forms. The figures are as in <see cref="CloseForms"/>.</summary>
internal sealed record RecountForms(
    string? RequestId,
    int? Forms,
    [Optional] int[][]? Counts,
    [Text(200)] string? Reason
);

/// <summary>Released grades and paper counts change only by a new version. The earlier one stays beside it.</summary>
[PartOf(OptionalPart.Elections)]
internal sealed class EvaluationRevisions(CommandRunner commands, EvaluationQueries queries, SecretBoxes boxes)
    : IFeature
{
    public Task<Refusal?> Revise(Actor actor, string id, ReviseGrade request) =>
        commands.Run(actor.Member, request.RequestId, $"revise {id} {request.Member}", async now =>
        {
            if (await queries.Open(actor, id) is not { } file || file.LineOf(request.Member) is not { } line)
            {
                return CommonRefusals.NotFound;
            }

            if (file.ValidateReviser(line) is { } refusal)
            {
                return refusal;
            }

            if (
                Edits.Merge(request, request with { Grade = line.Grade, Reason = line.Reason }, out var edit) is
                { } clash
            )
            {
                return clash;
            }

            if (
                edit.Grade is not { } grade
                || !Enum.IsDefined(grade)
                || Texts.Required(() => edit.Reason) is not { } reason
            )
            {
                return EvaluationRefusals.Grade;
            }

            var record = new DecisionRecord(RemedyKind.Grade, id)
            {
                Word = $"{line.Grade}",
                Was = line.Reason ?? "",
                Members = [line.Member],
            };
            return EvaluationRules.ValidateGrade(file.Lines, line.Member, grade)
                ?? EvaluationService
                    .Save(file.Evaluation)
                    .Must(
                        $"update evaluation_grade set grade = {grade}, reason = {reason} where evaluation = {id} and member = {line.Member}"
                    )
                    .Then(record.Store(actor, reason, now))
                    .Audit(EvaluationActions.Revise, line.Member, id);
        });

    public Task<Refusal?> Recount(Actor actor, string id, RecountForms request) =>
        commands.Run(actor.Member, request.RequestId, $"recount {id}", async now =>
        {
            if (await queries.Open(actor, id) is not { } file || await boxes.Find(id) is not { } box)
            {
                return CommonRefusals.NotFound;
            }

            var refusal =
                !file.Branch.IsOnCommittee ? ElectionRefusals.Committee
                : !file.Evaluation.OnPaper ? EvaluationRefusals.NotOnPaper
                : file.Evaluation.Stage == EvaluationStage.Rating ? ElectionRefusals.Stage
                : actor.CheckOwner()
                    ?? EvaluationRules.ValidateCount(
                        new CloseForms(null, request.Forms, request.Counts),
                        box.Voters,
                        file.Lines.Count
                    );
            if (refusal is not null)
            {
                return refusal;
            }

            if (Texts.Required(() => request.Reason) is not { } reason)
            {
                return RemedyRefusals.Reason;
            }

            var result = request.Forms >= EvaluationRules.MinForms ? JsonSerializer.Serialize(request.Counts) : null;
            var was = JsonSerializer.Serialize(new FormCount(box.Ballots, box.Counts, file.Evaluation.Uncounted));
            return EvaluationService
                .Save(file.Evaluation with { Uncounted = false })
                .Must(SecretBoxes.CountedOnPaper(id, request.Forms, result, now))
                .Then(new DecisionRecord(RemedyKind.Count, id) { Word = was }.Store(actor, reason, now))
                .Audit(EvaluationActions.Recount, file.Evaluation.Node, id);
        });
}
