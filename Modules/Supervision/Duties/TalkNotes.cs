namespace Modules.Supervision;

/// <summary>Replaces the note of a talk that the caller recorded. An empty one removes it.</summary>
internal sealed record CorrectTalkNote(
    string? RequestId,
    [Text(2_000, Lines = true)] string? Note,
    FieldValues? Was = null
) : IEdit;

/// <summary>The notes of talks. Only a talk's two people read its note, so no earlier wording is kept anywhere.</summary>
internal sealed class TalkNotes(CommandRunner commands, HubDatabase database) : IFeature
{
    /// <summary>By talk, for those in which the reader took part.</summary>
    public async Task<Dictionary<string, (string Note, DateTimeOffset At)>> Get(Actor reader, string[] talks) =>
        (
            await database.Query<(string Id, string Note, DateTimeOffset At)>(
                $"select id, note, at from talk where id in {talks} and {reader.Member} in (officer, member) and note <> ''"
            )
        ).ToDictionary(static it => it.Id, static it => (it.Note, it.At));

    public Task<Refusal?> Correct(Actor actor, string id, CorrectTalkNote request) =>
        commands.Run(actor.Member, request.RequestId, $"talk-note {id}", async _ =>
        {
            var talk = await database.First<(string Member, string Note)?>(
                $"select member, coalesce(note, '') from talk where id = {id} and officer = {actor.Member}"
            );
            if (talk is not var (member, stored))
            {
                return CommonRefusals.NotFound;
            }

            if (Edits.Merge(request, request with { Note = stored }, out var edit) is { } clash)
            {
                return clash;
            }

            if (Texts.Optional(() => edit.Note) is not { } typed)
            {
                return DutyRefusals.TalkNote;
            }

            var note = typed.Length > 0 ? typed : null;

            return new Changes()
                .Must($"update talk set note = {note} where id = {id} and coalesce(note, '') = {stored}")
                .Audit(DutyActions.TalkNote, member)
                .Push(member, PersonalDuties.Notice, member);
        });
}
