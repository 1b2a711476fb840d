using Modules.Services;

namespace Grains.Tests.Services;

public sealed class PositionTests
{
    // The examples of the coordtransform library: WGS-84 39.915, 116.404 in GCJ-02, and GCJ-02 39.915, 116.404 in BD-09.
    [Fact]
    public void GCJ_02_is_hundreds_of_metres_off_and_is_stored_as_WGS_84()
    {
        var (onTheMap, real) = (new Position(39.91640428150164, 116.41024449916938), new Position(39.915, 116.404));
        Assert.InRange(real.MetresTo(onTheMap), 500, 600);
        Assert.Equal(
            0,
            real.MetresTo(
                Position.From(new Coordinates(CoordinateSystem.Gcj02, onTheMap.Latitude, onTheMap.Longitude))!.Value
            )
        );
        Assert.Equal(
            0,
            Position
                .From(new Coordinates(CoordinateSystem.Gcj02, 39.915, 116.404))!
                .Value.MetresTo(
                    Position.From(new Coordinates(CoordinateSystem.Bd09, 39.92133699351022, 116.41036949371029))!.Value
                )
        );
    }

    [Theory]
    [InlineData(116.4, 39.9)]
    [InlineData(double.NaN, 116.4)]
    public void What_is_not_on_Earth_is_no_position(double latitude, double longitude) =>
        Assert.Null(Position.From(new Coordinates(CoordinateSystem.Wgs84, latitude, longitude)));
}
