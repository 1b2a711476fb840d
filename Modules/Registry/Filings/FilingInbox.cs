using System.Security.Cryptography;

namespace Modules.Registry;

/// <summary>
/// Whom a filing goes to. Of a transfer the source's superior and the target's; of a month the centre and a county's
/// committee. The names are stored; never rename one.
/// </summary>
public enum FilingTo
{
    Source,
    Target,
    Centre,
    County,
}

/// <summary>
/// A notice to one addressee: of an accepted transfer, or of a month. Queued in the transaction of what it tells,
/// delivered by the clock until it is receipted. <paramref name="Id"/> is made of the matter and the addressee: a replay has the same.
/// </summary>
/// <param name="Body">Ids, dates and sums as JSON; no name, no number.</param>
[method: ExplicitConstructor]
public sealed record Filing(
    string Id,
    FilingTo To,
    string Addressee,
    string Body,
    DateTimeOffset? NextAt,
    int Attempts,
    string? Receipt
)
{
    /// <summary>
    /// The file that goes with it, where there is one. It may be larger than memory, so it is written while it is sent.
    /// </summary>
    public FilingFile? File { get; init; }
}

/// <param name="Sha256">In lower-case hexadecimal digits.</param>
public sealed record FilingFile(string Sha256, Func<Stream, CancellationToken, Task> WriteTo);

/// <summary>
/// Where filings go. The same filing may come more than once: the addressee answers the same receipt and counts it once.
/// Throws where the addressee cannot be reached; the clock tries again.
/// </summary>
public interface IFilingPort
{
    /// <summary>The receipt.</summary>
    Task<string> Deliver(Filing filing, CancellationToken cancellation);
}

/// <summary>
/// The addressees of filings as nodes of this hub: a filing that comes again has the receipt of the first time and stands
/// there once. What a file holds is in this database already, so it is checked and not kept twice. A connection to an outer
/// system takes this one's place behind the same port.
/// </summary>
public sealed class FilingInbox(HubDatabase database, TimeProvider clock) : IFilingPort
{
    private const string TakeSql = """
        insert into filing_inbox (id, addressee, body, receipt, at) values (@Id, @Addressee, @Body, @Receipt, @At)
            on conflict do nothing
        """;

    public async Task<string> Deliver(Filing filing, CancellationToken cancellation)
    {
        if (filing.File is { } file && await Hashing.Get(file.WriteTo, cancellation) != file.Sha256)
        {
            throw new InvalidDataException("The file is not the one that was announced.");
        }

        using (var lease = await database.WriteAsync(cancellation))
        {
            var row = new
            {
                filing.Id,
                filing.Addressee,
                filing.Body,
                Receipt = Ids.New("r-"),
                At = clock.Now(),
            };
            await lease.Connection.ExecuteAsync(new CommandDefinition(TakeSql, row, cancellationToken: cancellation));
        }

        return (
            await database.First<string>($"select receipt from filing_inbox where id = {filing.Id}", cancellation)
        )!;
    }
}

/// <summary>The hash of what is written, without keeping any of it.</summary>
public static class Hashing
{
    public static async Task<string> Get(Func<Stream, CancellationToken, Task> write, CancellationToken cancellation)
    {
        using var hash = SHA256.Create();
        await using (var stream = new CryptoStream(Stream.Null, hash, CryptoStreamMode.Write))
        {
            await write(stream, cancellation);
        }

        return Convert.ToHexStringLower(hash.Hash!);
    }
}
