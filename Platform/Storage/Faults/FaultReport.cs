using System.ComponentModel;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using Microsoft.Data.Sqlite;
using Npgsql;
using Platform.Storage.Postgres;

namespace Platform.Storage;

/// <summary>
/// The types, error codes and frames of an exception and its inner ones. Messages are left out, because they can quote
/// a row or what somebody typed.
/// </summary>
/// <param name="Id">A hash of the text, so a repeat that is not logged still leads to an entry.</param>
/// <param name="IsOutage">The database is away. Frames are left out, because they show only who happened to ask.</param>
internal sealed record FaultReport(string Id, string Text, bool IsOutage)
{
    private const int IdBytes = 4;

    public static FaultReport From(Exception exception)
    {
        var isOutage = WithInner(exception).Any(PostgresPools.IsOutage);
        var text = string.Join("\n ---> ", WithInner(exception).Select(it => Describe(it, !isOutage)).Distinct());
        return new(Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, IdBytes), text, isOutage);
    }

    private static IEnumerable<Exception> WithInner(Exception exception) =>
        exception switch
        {
            AggregateException many => many.InnerExceptions.SelectMany(WithInner).Prepend(exception),
            { InnerException: { } inner } => WithInner(inner).Prepend(exception),
            _ => [exception],
        };

    private static string Describe(Exception exception, bool withFrames) =>
        $"{exception.GetType()} ({CodeOf(exception).TrimEnd()}){(DiskSpace.IsExhausted(exception) ? ": the disk is full" : "")}\n{(withFrames ? exception.StackTrace : "")}".TrimEnd();

    private static string CodeOf(Exception exception) =>
        exception switch
        {
            SqliteException sqlite => $"SQLite {sqlite.SqliteExtendedErrorCode}",
            PostgresException postgres => $"SQLSTATE {postgres.SqlState} {postgres.ConstraintName}",
            SocketException socket => $"{socket.SocketErrorCode}",
            HttpRequestException { StatusCode: { } status } => $"HTTP {(int)status}",
            HttpRequestException http => $"{http.HttpRequestError}",
            Win32Exception system => $"errno {system.NativeErrorCode}",
            _ => $"0x{exception.HResult:X8}",
        };
}
