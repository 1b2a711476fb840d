using System.Text.RegularExpressions;

namespace Grains.Tests.Core;

/// <summary>To change a table of another area, a feature calls a function of that area.</summary>
public sealed partial class TableWriterTests
{
    [Fact]
    public void A_table_is_written_by_its_owner_alone_unless_it_is_shared()
    {
        var writers =
            from file in SourceFile.InFeatures()
            from write in Write().Matches(file.Text)
            group file.Area by write.Groups["table"].Value into table
            let areas = table.Union([Tables.Owners[table.Key]]).ToList()
            where areas.Count > 1
            select $"{table.Key}: {string.Join(", ", areas.Order())}";

        Assert.Equal(
            [
                // An address is both a way to reach somebody and a way into their account.
                "address_code: Notifications, Organisation",
                "contact: Notifications, Organisation",
                // Identity locks are stored beside the requests about dues.
                "dues_request: Dues, Organisation",
                // Core adds the lines, and Notifications delivers them.
                "inbox: Core, Notifications",
            ],
            writers.Order()
        );
    }

    [Fact]
    public void Only_one_class_inserts_into_the_inbox() =>
        Assert.Equal(
            ["Platform/Core/Notices/InboxLines.cs"],
            SourceFile
                .InFeatures()
                .Where(static file => Regex.IsMatch(file.Text, @"into\s+inbox\b|""inbox \("))
                .Select(static file => file.Name)
        );

    // Setting a column to itself only locks the row.
    [GeneratedRegex(
        """
            (insert\s+into|delete\s+from)\s+(?<table>\w+)
            | Insert\(\s*\$"(?<table>\w+)
            | update\s+(?<table>\w+)(\s+as)?(\s+\w)?\s+set\s+(?!(?<column>\w+)\s=\s\k<column>\s+where)
            """,
        RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex Write();
}
