using Grains.Gatherings;
using Platform.Storage.Journal;

namespace Modules.Cases;

/// <summary>
/// What an activation holds of its consultation, and what a turn is about to commit. Where the commit is not known to
/// be done the whole is thrown away and loaded again.
/// </summary>
internal sealed class ConsultationThread(Consultation row)
{
    private readonly UsedClientIds _taken = new();
    private readonly List<(string Author, DateTimeOffset At)> _recent = [];
    private readonly Dictionary<string, ReadMark> _marks = [];
    private readonly List<ConsultationEntry> _entries = [];
    private readonly List<ReadMark> _read = [];
    private readonly List<AuditWrite> _audit = [];
    private readonly List<(string Member, DateTimeOffset At)> _alerts = [];
    private ConsultationEntryKind _last;
    private bool _changed;

    /// <summary>What lists show and pushes carry, but for the head and the marks.</summary>
    public Consultation Row { get; private set; } = row;
    public long Head { get; private set; }

    public Consultation Brief(bool moved) =>
        Row with
        {
            Head = Head,
            Marks = [.. _marks.Values.OrderBy(m => m.Member, StringComparer.Ordinal)],
            Moved = moved,
        };

    /// <summary>What the running turn has written.</summary>
    public IReadOnlyList<ConsultationEntry> Written => _entries;

    /// <summary>Whom it alerts.</summary>
    public IEnumerable<string> Alerted => _alerts.Select(static it => it.Member);

    /// <summary>The seq of the last entry where that is of this kind; otherwise 0.</summary>
    public long EndsWith(ConsultationEntryKind kind) => _last == kind ? Head : 0;

    public bool IsChanged => _changed || _entries.Count + _read.Count > 0;

    /// <summary>The message that was stored under this one's client id, if any.</summary>
    public (long Seq, Repeat Repeat)? Taken(Say say) =>
        _taken.Find(
            say.Actor.Member,
            say.ClientId ?? "",
            Said(PlainText.Clean(say.Text, lines: true), say.Picture, say.File)
        );

    private static Utterance Said(string text, PictureRef? picture, FileRef? file) =>
        new(EntryKind.Message, text, Picture: picture?.Media, File: file?.Media);

    public long ReadOf(string member) => _marks.TryGetValue(member, out var mark) ? mark.Seq : 0;

    /// <summary>Messages of the author in the minute before <paramref name="now"/>.</summary>
    public int Recent(string author, DateTimeOffset now)
    {
        _recent.RemoveAll(r => now - r.At >= TimeSpan.FromMinutes(1));
        return _recent.Count(r => r.Author == author);
    }

    public void Load(ConsultationEntry entry)
    {
        (Head, _last) = (entry.Seq, entry.Kind);
        if (entry.ClientId is { } clientId)
        {
            _taken.Add(
                entry.Author,
                clientId,
                entry.Seq,
                entry.Text is { } text ? Said(text, entry.Picture, entry.File) : null
            );
        }

        if (entry.Kind == ConsultationEntryKind.Message)
        {
            _recent.Add((entry.Author, entry.At));
        }
    }

    public void Load(ReadMark mark) => _marks[mark.Member] = mark;

    public ConsultationEntry Write(
        ConsultationEntryKind kind,
        DateTimeOffset at,
        Actor actor,
        Func<ConsultationEntry, ConsultationEntry>? with = null
    )
    {
        var entry = new ConsultationEntry(Head + 1, kind, at, actor.Member, actor.Name);
        entry = with is null ? entry : with(entry);
        _entries.Add(entry);
        Load(entry);
        // Who speaks has read what came before.
        Read(actor.Member, entry.Seq, at);
        return entry;
    }

    /// <summary>An entry of the hub's own, about somebody.</summary>
    public void Note(ConsultationEntryKind kind, DateTimeOffset at, string about, string name)
    {
        _entries.Add(new ConsultationEntry(Head + 1, kind, at, "", "", Subject: about, SubjectName: name));
        Load(_entries[^1]);
    }

    public void Alert(string member, DateTimeOffset at) => _alerts.Add((member, at));

    public void Change(Consultation next)
    {
        _changed |= next != Row;
        Row = next;
    }

    public void Read(string member, long seq, DateTimeOffset at)
    {
        if (seq > ReadOf(member))
        {
            var mark = new ReadMark(member, Math.Min(seq, Head), at);
            _marks[member] = mark;
            _read.RemoveAll(r => r.Member == member);
            _read.Add(mark);
        }
    }

    public void Audit(DateTimeOffset at, string actor, string action, string detail = "") =>
        _audit.Add(new AuditWrite(at, actor, action, Row.Id, detail));

    public ConsultationWrites ToFacts() =>
        new(Row, Head - _entries.Count)
        {
            Entries = [.. _entries],
            Marks = [.. _read],
            Audit = [.. _audit],
            Alerts = [.. _alerts],
        };

    public void Committed()
    {
        _entries.Clear();
        _read.Clear();
        _audit.Clear();
        _alerts.Clear();
        _changed = false;
    }
}
