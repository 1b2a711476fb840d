using static Grains.Gatherings.RoomAnswers;

namespace Grains.Gatherings;

/// <summary>
/// The rules for a breakout group's written summary. One member writes it at a time, and hands it in to the chair.
/// </summary>
internal sealed class GroupSummary(GroupRoom room)
{
    private DateTimeOffset? _writtenAt;

    /// <summary>
    /// Takes a step: Write claims the summary, Pause frees it, and HandIn also shows it to the chair. A null text keeps
    /// the current one. If somebody else wrote last, the member must first claim the summary without a text, which
    /// fails while the other is still writing.
    /// </summary>
    public RoomAnswer Write(WriteSummary write, UnitOfWork work)
    {
        var group = room.Proceedings.Group!;
        var text = write.Text is null ? group.Summary : PlainText.Clean(write.Text, lines: true);
        var hasOtherWriter = group.Writer is { } writer && writer.Member != write.Actor.Member;
        var refusal =
            !room.IsInside(write.Actor.Member) ? GatheringRefusals.NotInside
            : hasOtherWriter && (group.IsWriting || write.Text is not null) ? GroupRefusals.OtherWriter
            : PlainText.CodePoints(text) > BreakoutLimits.SummaryCodePoints ? GroupRefusals.SummaryLength
            : write.Step == SummaryStep.HandIn && text.Length == 0 ? GroupRefusals.SummaryLength
            : null;
        if (refusal is not null)
        {
            return Refuse(refusal);
        }

        _writtenAt = work.At;
        var next = group with
        {
            Summary = text,
            Writer = NamedPerson.From(write.Actor),
            IsWriting = write.Step == SummaryStep.Write,
            HandedIn = write.Step == SummaryStep.HandIn || (group.HandedIn && text == group.Summary),
        };
        if (next != group)
        {
            room.SetProceedings(work, room.Proceedings with { Group = next });
            work.Add(
                SqlWrite.Must(
                    $"update breakout set summary = {text}, handed_in = {next.HandedIn} where id = {room.Log.Id}"
                )
            );
        }

        return Done with
        {
            At = work.At,
        };
    }

    /// <summary>Frees the summary if its writer was moved to another group.</summary>
    public void ReleaseMovedWriter(UnitOfWork work)
    {
        // Seated means assigned to this group, whether or not they have entered its room (inside).
        if (room.Proceedings.Group is { IsWriting: true, Writer: { } writer } group && !room.IsSeated(writer.Member))
        {
            room.SetProceedings(work, room.Proceedings with { Group = group with { IsWriting = false } });
        }
    }

    /// <summary>
    /// Frees the summary if its writer is idle, so that a phone which was put away does not block it until the end.
    /// </summary>
    public void ReleaseIdleWriter(UnitOfWork work)
    {
        if (
            room.Proceedings.Group is { IsWriting: true } group
            && work.At - (_writtenAt ??= work.At) >= BreakoutLimits.WriterIdle
        )
        {
            room.SetProceedings(work, room.Proceedings with { Group = group with { IsWriting = false } });
        }
    }
}
