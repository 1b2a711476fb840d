namespace Grains.Gatherings;

/// <summary>What the room of a group has beside its messages. Its visitors are the proceedings' observers.</summary>
/// <param name="Summary">小结</param>
/// <param name="Writer">Who writes it, or wrote it last.</param>
[GenerateSerializer, Immutable, Alias("group-state")]
public sealed record GroupState(
    [property: Id(0)] NamedPerson[] People,
    [property: Id(1)] string Summary = "",
    [property: Id(2)] NamedPerson? Writer = null,
    [property: Id(3)] bool IsWriting = false,
    [property: Id(4)] bool HandedIn = false
);

public enum SummaryStep
{
    /// <summary>Begins to write, or goes on. Nobody else can meanwhile.</summary>
    Write,

    /// <summary>Lets somebody else write.</summary>
    Pause,

    /// <summary>The same, and the chair sees it.</summary>
    HandIn,
}

/// <param name="Text">Null keeps the text. A new one is taken only from the person who began to write last.</param>
[GenerateSerializer, Immutable, Alias("write-summary")]
public sealed record WriteSummary(Actor By, [property: Id(0)] SummaryStep Step, [property: Id(1)] string? Text)
    : RoomCommand(By)
{
    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.DecideSummary(this, draft);
}

/// <summary>A group's side of 分组讨论: its people, its visitors and its 小结.</summary>
internal sealed partial class Room
{
    private DateTimeOffset? _summaryWrittenAt;

    /// <summary>A group's row keeps no proceedings: they are what its log makes them.</summary>
    public void TakeProceedingsFromLog() => Terms = Terms with { Proceedings = _fold.Proceedings };

    public void NamePeople(NamedPerson[] people, Draft draft)
    {
        if (!people.SequenceEqual(Proceedings.Group!.People))
        {
            Proceed(draft, Proceedings with { Group = Proceedings.Group with { People = people } });
        }
    }

    public void Announce(Actor visitor, bool isHere, Draft draft)
    {
        var others = Array.FindAll(Proceedings.Observers, it => it.Member != visitor.Member);
        if (isHere != (others.Length < Proceedings.Observers.Length))
        {
            Proceed(draft, Proceedings with { Observers = isHere ? [.. others, NamedPerson.Of(visitor)] : others });
        }
    }

    internal RoomAnswer DecideSummary(WriteSummary write, Draft draft)
    {
        if (Proceedings.Group is not { } group)
        {
            return Refuse(Rulebook.NotFound);
        }

        var text = write.Text is null ? group.Summary : PlainText.Clean(write.Text, lines: true);
        var isOthers = group.Writer is { } writer && writer.Member != write.By.Member;
        var refusal =
            Attendance.Find(write.By.Member) is not { Inside: true } ? GatheringRefusals.NotInside
            : isOthers && (group.IsWriting || write.Text is not null) ? GroupRefusals.OtherWriter
            : PlainText.CodePoints(text) > Breakout.SummaryCodePoints ? GroupRefusals.SummaryLength
            : write.Step == SummaryStep.HandIn && text.Length == 0 ? GroupRefusals.SummaryLength
            : null;
        if (refusal is not null)
        {
            return Refuse(refusal);
        }

        _summaryWrittenAt = draft.At;
        var next = group with
        {
            Summary = text,
            Writer = NamedPerson.Of(write.By),
            IsWriting = write.Step == SummaryStep.Write,
            HandedIn = write.Step == SummaryStep.HandIn || (group.HandedIn && text == group.Summary),
        };
        if (next != group)
        {
            Proceed(draft, Proceedings with { Group = next });
            draft.Add(
                PlanFact.Must($"update breakout set summary = {text}, handed_in = {next.HandedIn} where id = {Id}")
            );
        }

        return Done with
        {
            At = draft.At,
        };
    }

    /// <summary>A phone that was put away must not hold the 小结 until the end.</summary>
    public void ReleaseIdleWriter(Draft draft)
    {
        if (
            Proceedings.Group is { IsWriting: true } group
            && draft.At - (_summaryWrittenAt ??= draft.At) >= Breakout.WriterIdle
        )
        {
            Proceed(draft, Proceedings with { Group = group with { IsWriting = false } });
        }
    }

    public void CloseGroup(Draft draft)
    {
        EndLog(draft, by: null);
        Change(draft, Terms with { State = GatheringState.Closed, ClosedAt = draft.At });
    }
}
