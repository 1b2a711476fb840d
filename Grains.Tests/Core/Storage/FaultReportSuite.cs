using System.Data.Common;
using Grains.Tests.Support;
using Platform.Storage;

namespace Grains.Tests.Core;

public sealed class SqliteFaultReportTests(SqliteFixture fixture)
    : FaultReportSuite(fixture, "SqliteException (SQLite 1)"),
        IClassFixture<SqliteFixture>;

[Trait("Tier", "gate")]
public sealed class PostgresFaultReportTests(PostgresFixture fixture)
    : FaultReportSuite(fixture, "PostgresException (SQLSTATE 42703)"),
        IClassFixture<PostgresFixture>;

public abstract class FaultReportSuite(DatabaseFixture fixture, string code)
{
    [Fact]
    public async Task A_report_has_inner_types_codes_and_all_frames_but_no_message()
    {
        var inner = await Assert.ThrowsAnyAsync<DbException>(() =>
            fixture.Database.First<string>($"select zhang_san from member")
        );

        var report = FaultReport.From(
            new AggregateException(new TimeoutException(), new IOException("zhang_san", inner))
        );

        Assert.Contains("zhang_san", inner.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("zhang_san", report.Text, StringComparison.Ordinal);
        Assert.All(["TimeoutException", "IOException", code, inner.StackTrace!], part =>
            Assert.Contains(part, report.Text, StringComparison.Ordinal)
        );
        Assert.NotEqual(report.Id, FaultReport.From(inner).Id);
    }
}
