namespace Grains.Gatherings;

/// <summary>The open microphones of one activation, at most one for each person. Guarded by the grain's turn.</summary>
/// <param name="fence">Keeps numbers apart from those of the activation before.</param>
internal sealed class MicrophoneBook(long fence)
{
    private const int NumbersPerFence = 4_099;

    private readonly List<HeldMicrophone> _open = [];

    /// <summary>For everybody who had one open: the tap that may be resumed, or null after a close on purpose.</summary>
    private readonly Dictionary<string, string?> _resumable = [];
    private long _lastNumber = fence * NumbersPerFence;
    private long _lastRun = fence << 32;

    /// <summary>Null until the first one is opened.</summary>
    public OpenMicrophones? State { get; private set; }

    public bool IsFullFor(string member) =>
        _open.Count(held => held.Owner.Member != member) >= VoiceLimits.MaxMicrophones;

    /// <summary>After a restart nothing is known of anybody, and their page is believed.</summary>
    public bool MayResume(string member, string tap) => _resumable.GetValueOrDefault(member, tap) == tap;

    public string? OwnerOf(int number) => Find(number)?.Owner.Member;

    /// <summary>Opens it in place of any other of this person, and returns its number.</summary>
    public int Open(OpenMicrophone open, string node, bool onSite, DateTimeOffset now)
    {
        var own = _open.Find(held => held.Owner.Member == open.By.Member);
        if (own is not null && (own.Tap, own.Node, own.Device) == (open.Tap, node, open.Device))
        {
            return own.Shown.Number;
        }

        var shown = new Microphone(NextNumber(), open.By.Name, onSite);
        _open.Remove(own!);
        _open.Add(new HeldMicrophone(shown, open.By, node, open.Device, open.Tap) { HeardAt = now });
        _resumable[open.By.Member] = open.Tap;
        NoteChange();
        return shown.Number;
    }

    /// <summary>Only a new tap opens it again.</summary>
    public void Close(int number)
    {
        if (Find(number) is { } held)
        {
            _resumable[held.Owner.Member] = null;
            _open.Remove(held);
            NoteChange();
        }
    }

    /// <summary>Also those that have lost their connection and would be resumed.</summary>
    public void CloseAll()
    {
        CloseWhere(static _ => true);
        foreach (var member in _resumable.Keys)
        {
            _resumable[member] = null;
        }
    }

    public void CloseWhere(Func<HeldMicrophone, bool> closes) => Check(held => !closes(held), static _ => true);

    /// <summary>Closes those that may not be heard. Those that are not connected go too, but can be resumed.</summary>
    public void Check(Func<HeldMicrophone, bool> mayBeHeard, Func<HeldMicrophone, bool> isConnected)
    {
        for (var i = _open.Count - 1; i >= 0; i--)
        {
            if (!mayBeHeard(_open[i]))
            {
                Close(_open[i].Shown.Number);
            }
            else if (!isConnected(_open[i]))
            {
                _open.RemoveAt(i);
                NoteChange();
            }
        }
    }

    /// <summary>What is to be passed on; null unless the packets are of this person's open microphone.</summary>
    public SoundRun? Admit(string member, byte[] packets, DateTimeOffset now)
    {
        var count = SoundPackets.Count(packets, out var number);
        if (
            count == 0
            || Find(number) is not { } held
            || held.Owner.Member != member
            || !held.Allowance.TrySpend(count, packets.Length, now.ToUnixTimeMilliseconds())
        )
        {
            return null;
        }

        held.HeardAt = now;
        return new SoundRun(++_lastRun, packets);
    }

    private HeldMicrophone? Find(int number) => _open.Find(held => held.Shown.Number == number);

    private int NextNumber()
    {
        int number;
        do
        {
            number = (int)(_lastNumber++ % ushort.MaxValue) + 1;
        } while (Find(number) is not null);
        return number;
    }

    private void NoteChange() =>
        State = new OpenMicrophones((State?.Version ?? 0) + 1, [.. _open.Select(static held => held.Shown)]);
}

internal sealed record HeldMicrophone(Microphone Shown, Actor Owner, string Node, string Device, string Tap)
{
    public DateTimeOffset HeardAt { get; set; }
    public SoundAllowance Allowance { get; } = new();
}
