using System.Reflection;
using Modules;
using Platform.Core;

namespace Grains.Tests.Core;

public sealed class PartMarkTests
{
    private static readonly string[] OptionalAreas = ["Elections", "Study", "Dues", "Services", "Supervision"];

    [Fact]
    public void What_speaks_for_an_optional_area_stops_with_its_part_unless_it_is_listed_here()
    {
        var unmarked = new[] { typeof(IWorklistSource), typeof(IJob), typeof(INoticeSource), typeof(INoticeTarget) }
            .SelectMany(static port => HubModules.Types.Where(type => type.IsClass && type.IsAssignableTo(port)))
            .Where(static type => OptionalAreas.Any(area => type.Assembly.GetName().Name == $"Modules.{area}"))
            .Where(static type => type.GetCustomAttribute<PartOfAttribute>() is null)
            .Select(static type => type.Name)
            .Distinct()
            .Order(StringComparer.Ordinal);

        Assert.Equal(
            [
                // It also works out who was not seen.
                "DutyUpdater",
                "IdentityChecks",
                // What was earned or read before the switch is still booked, and the month counts meetings too.
                "LessonPoints",
                "MonthClose",
                "ReadingPauses",
                "ReflectionDues",
                "UnseenNoticeSource",
                "UnseenQueries",
            ],
            unmarked
        );
    }

    [Fact]
    public void A_part_is_off_with_the_one_that_it_is_built_on() =>
        Assert.Equal([OptionalPart.Study, OptionalPart.Training], new PartStates([OptionalPart.Study]).Off);
}
