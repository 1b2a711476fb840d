using System.Data.Common;
using System.Globalization;

namespace Platform.Organisation;

/// <summary>
/// Hands out registration numbers. A serial is the database's, so two processes never mint the same number; one that
/// was handed out and then not used stays unused. Throws <see cref="DbException"/> while the database is away.
/// </summary>
public sealed class NumberMint(HubDatabase database) : IFeature
{
    /// <summary>Where the serial begins in a number.</summary>
    private const int Serial = 12;

    /// <summary>Mints <paramref name="count"/> numbers of one region and month of joining, in order.</summary>
    /// <param name="region">Six digits, first not 0.</param>
    /// <exception cref="ArgumentOutOfRangeException">A part is out of its range, or the month's serials are used up.</exception>
    public async Task<IReadOnlyList<string>> MintAsync(
        int region,
        int year,
        int month,
        int count = 1,
        CancellationToken cancellation = default
    )
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(count, 1);
        // Refuses bad parts before a serial is spent on them.
        _ = RegistrationNumber.Mint(region, year, month, RegistrationNumber.LastSerial);
        var key = string.Create(CultureInfo.InvariantCulture, $"{region:D6}{year:D4}{month:D2}");
        var last = await database.WriteAsync(
            async (_, transaction) =>
            {
                // One statement: the row's lock orders those who ask at once.
                var reserved = (
                    await transaction.Query<long>(
                        $"""
                        insert into number_serial (region_month, last) values ({key}, {count})
                        on conflict (region_month) do update set last = number_serial.last + {count}
                        returning last
                        """
                    )
                )[0];
                ArgumentOutOfRangeException.ThrowIfGreaterThan(reserved, RegistrationNumber.LastSerial, nameof(count));
                return (int)reserved;
            },
            cancellation
        );
        return
        [
            .. Enumerable
                .Range(last - count + 1, count)
                .Select(serial => RegistrationNumber.Mint(region, year, month, serial)),
        ];
    }

    /// <summary>Numbers issued elsewhere come with a roster: their serials count as used.</summary>
    internal static async Task Raise(DbTransaction transaction, IEnumerable<string> numbers)
    {
        foreach (
            var month in numbers
                .Where(static number => number.Length == RegistrationNumber.Length)
                .GroupBy(static number => number[..Serial])
                .OrderBy(static month => month.Key, StringComparer.Ordinal)
        )
        {
            await transaction.Execute(Used(month.Max(StringComparer.Ordinal)!));
        }
    }

    /// <summary>No serial up to this number's is handed out any more.</summary>
    public static Sql Used(string number) =>
        $"""
            insert into number_serial (region_month, last)
            values ({number[..Serial]}, {long.Parse(number.AsSpan(Serial, 6), CultureInfo.InvariantCulture)})
            on conflict (region_month) do update set last = excluded.last where number_serial.last < excluded.last
            """;
}
