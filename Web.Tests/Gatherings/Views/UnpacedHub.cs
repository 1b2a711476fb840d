using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>A hub in which people write as fast as a test does.</summary>
public sealed class UnpacedHub : HubServer
{
    public UnpacedHub() =>
        Adjust = static services =>
            services.Configure<RoomOptions>(static room => (room.MemberRate, room.RoomRate) = (0, 0));
}
