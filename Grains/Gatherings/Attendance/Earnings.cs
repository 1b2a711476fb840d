using System.Text;
using Grains.Members;
using Platform.Organisation;

namespace Grains.Gatherings;

/// <summary>
/// The part of a gathering's (meeting's) room that decides who earns points: for their first few meaningful messages,
/// and at the closing for staying long enough. Awards are added to the unit of work, and
/// <see cref="Pay"/> passes them to the members' grains after the commit.
/// </summary>
public sealed class Earnings(Room room)
{
    private readonly Dictionary<string, int> _rewardedCountByMember = [];

    /// <summary>Each member's messages by a hash of their letters and digits, so that a repeat earns nothing.</summary>
    private readonly Dictionary<(string Member, int Gist), long> _seqByText = [];
    private readonly HashSet<long> _rewardedSeqs = [];

    /// <summary>Sends the awards to the members' grains without waiting. A lost award is still due in the database, and is paid later.</summary>
    public static void Pay(IGrainFactory grains, IEnumerable<Award> awards)
    {
        foreach (var own in awards.GroupBy(static award => award.Member))
        {
            grains.GetCachedGrain<IMemberGrain>(own.Key).Award([.. own]).Ignore();
        }
    }

    /// <inheritdoc cref="IModeratedThread.EarnedBy"/>
    public (string Rule, string Source)? EarnedBy(long seq) =>
        _rewardedSeqs.Contains(seq) ? (PointRules.Spoke, SourceOf(seq)) : null;

    public void Apply(Entry entry)
    {
        if (
            entry is { Kind: EntryKind.Hidden or EntryKind.Restored, Target: { } target }
            && _rewardedSeqs.Contains(target)
        )
        {
            AdjustEarnedCount(target, entry.Kind == EntryKind.Hidden ? -1 : 1);
        }
    }

    /// <summary>Remembers the text of a stored message when the log is replayed.</summary>
    public void LoadMessage(Entry entry)
    {
        if (entry is { Kind: EntryKind.Message, Author: { } author })
        {
            TryRecordText(author, entry);
        }
    }

    /// <summary>Restores which messages earned points. Call it after the log has been replayed.</summary>
    public void LoadEarned(IReadOnlyList<long> seqs)
    {
        foreach (var seq in seqs.Where(_rewardedSeqs.Add))
        {
            AdjustEarnedCount(seq, room.Conversation.Posting.IsHidden(seq) ? 0 : 1);
        }
    }

    // A member's first few messages earn points if enough members are inside. The room remembers which ones, so that
    // hiding a message revokes its points and restoring it grants them again.
    public void Reward(UnitOfWork work, Entry message, Attendee author)
    {
        var qualifies =
            author.Earns
            && room.Info.Type.EarnsPoints()
            && room.Attendance.MembersInside >= PointRules.Company
            && _rewardedCountByMember.GetValueOrDefault(author.Member) < PointRules.MaxSpoke
            && SaysSomething(message);
        if (qualifies && TryRecordText(author.Member, message))
        {
            _rewardedSeqs.Add(message.Seq);
            AdjustEarnedCount(message.Seq, 1);
            work.Add(new Award(author.Member, PointRules.Spoke, SourceOf(message.Seq), work.At));
        }
    }

    // A gathering that was too short, or had too few members, earns no attendance points.
    public void RewardAttendance(UnitOfWork work)
    {
        var length = room.Terms.ClosedAt!.Value - room.Terms.OpenedAt!.Value - room.Reopening.Breaks;
        var stayed = room
            .Attendance.People.Where(w =>
                w is { Earns: true, FirstIn: not null } && w.TimeInside(work.At) >= length * room.Options.AttendedShare
            )
            .ToList();
        if (
            room.Info.Type.AttendanceRule() is { } rule
            && length >= PointRules.ShortestAttended
            && stayed.Count(static w => w.IsPartyMember) >= PointRules.Company
        )
        {
            stayed.ForEach(who => work.Add(new Award(who.Member, rule, room.Id, work.At)));
        }
    }

    public string SourceOf(long seq) => $"{room.Info.Id}/{seq}";

    // Messages such as "1", "666" and "a" earn nothing. Text needs at least two different letters.
    private static bool SaysSomething(Entry message) =>
        message is not { Picture: null, Clip: null, File: null }
        || message.Text!.EnumerateRunes().Where(Rune.IsLetter).Select(Rune.ToLowerInvariant).Distinct().Skip(1).Any();

    private static int HashText(string? text)
    {
        var gist = new HashCode();
        foreach (var character in text ?? "")
        {
            if (char.IsLetterOrDigit(character))
            {
                gist.Add(char.ToLowerInvariant(character));
            }
        }

        return gist.ToHashCode();
    }

    // Remembers the text, or returns false if the author has said it before. A recalled message does not count as said: it
    // loses its point, so saying it again may earn that point back.
    private bool TryRecordText(string author, Entry message)
    {
        var said = (author, HashText(message.Text));
        if (
            _seqByText.TryGetValue(said, out var earlier)
            && room.Conversation.Posting.Find(earlier) is not { IsTakenBack: true }
        )
        {
            return false;
        }

        _seqByText[said] = message.Seq;
        return true;
    }

    private void AdjustEarnedCount(long message, int step)
    {
        var author = room.Conversation.Posting.AuthorOf(message)!;
        _rewardedCountByMember[author] = _rewardedCountByMember.GetValueOrDefault(author) + step;
    }
}
