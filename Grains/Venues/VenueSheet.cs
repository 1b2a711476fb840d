using System.Globalization;
using Grains.Activities;
using Grains.Organisation;
using Grains.Rules;

namespace Grains.Venues;

public sealed record VenuesImported(int Added, int Changed);

/// <summary>Takes a table of venues, whole or not at all. A name that the unit has already changes that venue, so a file can be sent again.</summary>
public sealed class VenueSheet(CommandRunner commands, VenueQueries venues) : IFeature
{
    private const int RowsMost = 1_000;
    private const int LinesNamed = 10;
    private static readonly VenuePlan Usual = new(VenueKind.Station, "", "", "", 0, 9 * 60, 18 * 60, false, true, new Coordinates(CoordinateSystem.Wgs84, 0, 0));

    /// <summary>What can be refused before the file is read.</summary>
    public static Refusal? Ask(Actor by, string node, CoordinateSystem? system) => !Hosts.ActsFor(by, node) ? Rulebook.NotFound : system is null ? Rulebook.VenueSystem : null;

    /// <param name="system">Of all coordinates in the table.</param>
    /// <param name="rows">The first names the columns.</param>
    public async Task<(Refusal? Refusal, VenuesImported? Done)> Import(Actor by, string? request, string node, CoordinateSystem system, IEnumerable<RosterRow> rows)
    {
        if (Ask(by, node, system) is { } refused)
        {
            return (refused, null);
        }

        if (rows.Take(2 * RowsMost).Where(static it => it.Cells.Any(static cell => !string.IsNullOrWhiteSpace(cell))).ToArray() is not [var head, .. { Length: > 0 and <= RowsMost } lines])
        {
            return (Rulebook.VenueFile, null);
        }

        var (refusal, result) = await commands.RunFor(by.Member, request, $"import venues {node}", async _ =>
        {
            var known = (await venues.Read($"v.node = {node}")).ToLookup(static it => it.Name);
            var (changes, names, wrong) = (new Changes(), new HashSet<string>(), new List<int>());
            foreach (var line in lines)
            {
                var row = known[ActivityRules.Line(Cell(head, line, "名称", "name")) ?? ""].FirstOrDefault();
                if (VenueService.Clean(PlanOf(head, line, system, row?.Plan ?? Usual)) is { } plan && names.Add(plan.Name))
                {
                    changes.Then(row is null ? VenueService.Insert(VenueService.NewId(), node, plan) : VenueService.Update(row, plan));
                }
                else
                {
                    wrong.Add(line.Line);
                }
            }

            var listed = string.Join(", ", wrong.Take(LinesNamed));
            return wrong.Count > 0 ? Rulebook.VenueFile.And($"请检查第 {listed} 行。", $"Lines to check: {listed}.")
                : changes.Answer($"{names.Count(known.Contains)}").Audit(VenueActions.Import, node, $"{system}").TellOpenPages(VenueRow.Notice, node);
        });
        return (refusal, int.TryParse(result, out var changed) ? new VenuesImported(lines.Length - changed, changed) : null);
    }

    /// <summary>What the line does not say stays as it was.</summary>
    private static VenuePlan PlanOf(RosterRow head, RosterRow line, CoordinateSystem system, VenuePlan before) => before with
    {
        Name = Cell(head, line, "名称", "name") ?? "",
        Address = Cell(head, line, "地址", "address") ?? "",
        Phone = Cell(head, line, "电话", "phone") ?? before.Phone,
        Seats = Cell(head, line, "座位", "seats") is not { } seats ? before.Seats : int.TryParse(seats, out var count) ? count : -1,
        Kind = Cell(head, line, "类型", "kind") is not { } kind ? before.Kind
            : kind.Contains("中心", StringComparison.Ordinal) || kind.StartsWith("cent", StringComparison.OrdinalIgnoreCase) ? VenueKind.Centre : VenueKind.Station,
        Position = new Coordinates(system, Degrees(Cell(head, line, "纬度", "latitude")), Degrees(Cell(head, line, "经度", "longitude"))),
    };

    private static double Degrees(string? cell) => double.TryParse(cell, NumberStyles.Float, CultureInfo.InvariantCulture, out var degrees) ? degrees : double.NaN;

    private static string? Cell(RosterRow head, RosterRow line, params string[] titles) =>
        head.Cells.Zip(line.Cells).Where(it => titles.Contains(RosterText.Tidy(it.First), StringComparer.OrdinalIgnoreCase)).Select(static it => it.Second.Trim()).FirstOrDefault(static it => it.Length > 0);
}
