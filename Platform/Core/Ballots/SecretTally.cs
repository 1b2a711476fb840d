using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using Platform.Storage.Journal;

namespace Platform.Core;

/// <summary>
/// All that is kept of secret ballots: the counts, who has voted, and a receipt for each. They are stored together in one seal and
/// nowhere else, and in no order (ADR 9). Only the receipts outlast the vote.
/// </summary>
/// <param name="size">How many counts there are.</param>
public sealed class SecretTally(string poll, int size)
{
    private readonly HashSet<long> _voters = [];
    private readonly HashSet<long> _receipts = [];

    public string Poll => poll;

    public int[] Counts { get; private set; } = new int[size];

    /// <summary>Zero for a vote that was loaded after its end.</summary>
    public int Ballots => _voters.Count;

    /// <summary>
    /// Rows that answer retries after the end. Only the voter's device knows the random id that leads to one.
    /// </summary>
    public IEnumerable<Ballot> Receipts =>
        _receipts.Order().Select(receipt => new Ballot(poll, Text(receipt), "", Choices: null));

    /// <summary>A seal holds numbers.</summary>
    public static long NumberOf(string text) =>
        BinaryPrimitives.ReadInt64LittleEndian(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    public static string ReceiptOf(string poll, string member, string request) => Text(Receipt(poll, member, request));

    /// <summary>
    /// The latest state, or null if its key was lost. Keys change, so only the grain that takes the ballots can rely on
    /// it.
    /// </summary>
    public static async Task<SecretTally?> Read(HubDatabase database, string owner, string seal, SecretTally empty)
    {
        if (!(await PollSeals.From(database).Read(owner, default)).TryGetValue(seal, out var plain))
        {
            return empty;
        }

        if (PollSeals.Numbers(plain) is not { } numbers)
        {
            return null;
        }

        empty.Load(numbers);
        return empty;
    }

    public bool HasVoted(string member) => _voters.Contains(NumberOf(member));

    public bool HasTaken(string member, string request) => _receipts.Contains(Receipt(poll, member, request));

    /// <summary>How many voted in one of the two only.</summary>
    public int VotersApart(SecretTally other) => Ballots + other.Ballots - (2 * _voters.Count(other._voters.Contains));

    /// <param name="places">The counts that the ballot raises.</param>
    public void Add(string member, string request, IEnumerable<int> places)
    {
        _voters.Add(NumberOf(member));
        _receipts.Add(Receipt(poll, member, request));
        foreach (var place in places)
        {
            Counts[place]++;
        }
    }

    public BallotCount Seal()
    {
        long[] marks = [.. _voters.Order(), .. _receipts.Order()];
        return new BallotCount(poll, [.. Counts, .. MemoryMarshal.Cast<long, int>(marks)]);
    }

    public void Load(int[] seal)
    {
        Counts = seal[..size];
        var marks = MemoryMarshal.Cast<int, long>(seal.AsSpan(size)).ToArray();
        _voters.UnionWith(marks[..(marks.Length / 2)]);
        _receipts.UnionWith(marks[(marks.Length / 2)..]);
    }

    /// <summary>Takes back one of the <see cref="Receipts"/>.</summary>
    public void Load(Ballot receipt) =>
        _receipts.Add(BinaryPrimitives.ReadInt64BigEndian(Convert.FromHexString(receipt.Member)));

    private static long Receipt(string poll, string member, string request) => NumberOf($"{poll}/{member}/{request}");

    private static string Text(long receipt) => $"{receipt:x16}";
}

/// <summary>Stores a tally outside a room under a new key; null destroys it.</summary>
public sealed record SealedTally(string Owner, string Seal, SecretTally? Tally) : RelationWrite
{
    public override IEnumerable<RowWrite> Rows() => [];

    public override void Write(RowWriter writer) =>
        PollSeals.From(writer.Database).Write(writer, Owner, new BallotCount(Seal, Tally?.Seal().Counts));

    public override void Committed(HubDatabase database) =>
        PollSeals.From(database).Committed(Owner, Seal, ended: Tally is null);
}
